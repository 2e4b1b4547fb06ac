//! Compile-only test of the released Rust API: if this module does not compile, neither does some
//! user's program. Keep the old name in its package's `compat.rs` instead of editing an entry, and
//! add new items when they are released.
//!
//! Each `mod` lists the paths of one module, and every entry is checked under each of them:
//!
//! | entry | what must compile |
//! |---|---|
//! | `use` | an import of each name |
//! | `fn`, `impl`, `trait` | a call with that many arguments; `_` is an inferred type |
//! | `struct` | a literal with exactly these fields |
//! | `fields` | an access to each field |
//! | `enum` | an exhaustive `match` |
//! | `variants` | a pattern for each variant of a `#[non_exhaustive]` enum |
#![allow(deprecated, unused, clippy::all, reason = "this code is never run")]

use std::future::Ready;

use locklab_lab::cli::{Change, PauseArgs};
use locklab_locks::wires::{metrics::Op, redlock::RedlockOptions};
use rand::rngs::SmallRng;

use self::traits::Implementor;

/// A value of any type.
fn any<T>() -> T {
    unreachable!()
}

macro_rules! api {
    ($(mod $($($path:ident)::+),+ { $($entries:tt)* })*) => {
        $(api!(@paths [$($($path)::+),+] { $($entries)* });)*
    };
    (@paths [$($($path:ident)::+),+] $entries:tt) => {
        $(const _: () = {
            use $($path)::+ as module;
            api!(@entries $entries);
        };)+
    };
    (@entries { $($kind:ident $($name:ident)? $(<$($generic:tt),+>)? { $($body:tt)* })* }) => {
        $(const _: fn() = || {
            entry!($kind $([module::$name])? [$($($generic),+)?] $($body)*);
        };)*
    };
}

macro_rules! entry {
    (use [] $($name:ident),+) => { use module::{$($name),+}; };
    (fn [] $($calls:tt)+) => { calls!([module] $($calls)+) };
    (impl [$($name:tt)+] [$($generic:tt)*] $($calls:tt)+) => {
        calls!([<$($name)+<$($generic)*>>] $($calls)+)
    };
    (trait [$($name:tt)+] [] $($calls:tt)+) => { calls!([<Implementor as $($name)+>] $($calls)+) };
    (struct [$($name:tt)+] [$($generic:tt)*] $($field:tt),+) => {
        _ = $($name)+::<$($generic)*> { $($field: any()),+ }
    };
    (fields [$($name:tt)+] [$($generic:tt)*] $($field:tt),+) => {
        let value: $($name)+<$($generic)*> = any();
        $(_ = &value.$field;)+
    };
    (enum [$($name:tt)+] [] $($variant:ident $(($($item:tt)*))? $({ $($field:tt)* })?),+) => {
        use $($name)+ as Enum;
        match any() { $(Enum::$variant $(($($item)*))? $({ $($field)* })? => {})+ }
    };
    (variants [$($name:tt)+] [] $($variant:ident $(($($item:tt)*))? $({ $($field:tt)* })?),+) => {
        use $($name)+ as Enum;
        $(if let Enum::$variant $(($($item)*))? $({ $($field)* })? = any() {})+
    };
}

macro_rules! calls {
    ($owner:tt $($name:ident $(::<$($generic:ty),+>)? $(($($argument:ty),*))?),+) => {{
        $(calls!(@one $owner $name $(::<$($generic),+>)? $(($(any::<$argument>()),*))?);)+
    }};
    (@one [$($owner:tt)+] $($call:tt)+) => { _ = $($owner)+::$($call)+ };
}

mod locks;
mod restored;
mod server;
mod shop;
mod tools;
mod traits;
