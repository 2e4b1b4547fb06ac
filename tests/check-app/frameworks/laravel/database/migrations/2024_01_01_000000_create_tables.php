<?php
use Illuminate\Support\Facades\{DB, Schema};

return new class extends Illuminate\Database\Migrations\Migration {
    public function up(): void
    {
        Schema::create('jobs', function ($table) {
            $table->id();
            $table->string('queue');
            $table->longText('payload');
            $table->integer('attempts');
            $table->integer('reserved_at')->nullable();
            $table->integer('available_at');
            $table->integer('created_at');
        });
        Schema::create('sessions', function ($table) {
            $table->string('id')->primary();
            $table->foreignId('user_id')->nullable();
            $table->string('ip_address')->nullable();
            $table->text('user_agent')->nullable();
            $table->longText('payload');
            $table->integer('last_activity');
        });
        Schema::create('accounts', function ($table) {
            $table->id();
            $table->integer('balance');
        });
        DB::table('accounts')->insert(['balance' => 0]);
    }
};
