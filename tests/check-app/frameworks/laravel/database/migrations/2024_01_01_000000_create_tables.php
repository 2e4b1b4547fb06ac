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
        Schema::create('accounts', function ($table) {
            $table->id();
            $table->integer('balance');
        });
        DB::table('accounts')->insert(['balance' => 0]);
    }
};
