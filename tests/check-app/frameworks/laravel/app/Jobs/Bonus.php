<?php
namespace App\Jobs;

use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Support\Facades\DB;

// The variant `broken` has a lost update.
class Bonus implements ShouldQueue
{
    public function __construct(public string $variant)
    {
    }

    public function handle(): void
    {
        DB::transaction(function () {
            $query = DB::table('accounts')->where('id', 1);
            $balance = ($this->variant == 'fixed' ? $query->lockForUpdate() : $query)->value('balance');
            DB::table('accounts')->where('id', 1)->update(['balance' => $balance + 50]);
        });
    }
}
