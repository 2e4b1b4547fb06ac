//! Lua scripting for the fake Redis. As in Redis, a script runs atomically and can call commands.

use std::{cell::RefCell, collections::HashMap, mem, rc::Rc};

use mlua::{Function, Lua, LuaSerdeExt, Table, Value, Variadic};

use super::{Store, resp::Reply};

/// What Redis adds to Lua. A caught command error is a string without a source location.
const PRELUDE: &str = "
    local run = ...
    redis = {
        pcall = run,
        call = function(...)
            local reply = run(...)
            if type(reply) == 'table' and reply.err then error(reply.err, 0) end
            return reply
        end,
        error_reply = function(text) return {err = text} end,
    }
";

/// A thread's Lua state and compiled scripts. All servers share them, since scripts are stateless.
struct Engine {
    lua: Lua,
    scripts: RefCell<HashMap<String, Function>>,
}

thread_local! {
    static ENGINE: Result<Rc<Engine>, mlua::Error> = Engine::new().map(Rc::new);
    /// The store of the server whose script runs.
    static STORE: RefCell<Store> = RefCell::default();
}

impl Engine {
    fn new() -> mlua::Result<Self> {
        let lua = Lua::new();
        let run = lua.create_function(|lua, args: Variadic<Value>| {
            let args: Option<Vec<String>> = args.iter().map(word).collect();
            let reply = match args {
                Some(args) => STORE.with_borrow_mut(|store| store.run(&args)),
                None => {
                    let message = "ERR Lua redis lib command arguments must be strings or integers";
                    Reply::Error(message.to_owned())
                }
            };
            to_lua(lua, reply)
        })?;
        lua.load(PRELUDE).call::<()>(run)?;
        let json = lua.create_table()?;
        json.set(
            "decode",
            lua.create_function(|lua, text: String| {
                let value: serde_json::Value =
                    serde_json::from_str(&text).map_err(mlua::Error::external)?;
                lua.to_value(&value)
            })?,
        )?;
        json.set(
            "encode",
            lua.create_function(|lua, value: Value| {
                Ok(lua.from_value::<serde_json::Value>(value)?.to_string())
            })?,
        )?;
        lua.globals().set("cjson", json)?;
        Ok(Self { lua, scripts: RefCell::default() })
    }

    fn run(&self, code: &str, keys: &[String], rest: &[String]) -> mlua::Result<Reply> {
        let known = self.scripts.borrow().get(code).cloned();
        let script = match known {
            Some(script) => script,
            None => {
                let script = self.lua.load(code).set_name("@user_script").into_function()?;
                self.scripts.borrow_mut().insert(code.to_owned(), script.clone());
                script
            }
        };
        let globals = self.lua.globals();
        for (name, args) in [("KEYS", keys), ("ARGV", rest)] {
            globals.raw_set(name, self.lua.create_sequence_from(args.iter().map(|it| &**it))?)?;
        }
        from_lua(script.call(())?)
    }
}

/// Runs a script on a store. `rest` are the arguments that are not keys.
pub fn run(store: &mut Store, code: &str, keys: &[String], rest: &[String]) -> Reply {
    let engine = ENGINE.with(Result::clone);
    STORE.set(mem::take(store));
    let reply = engine.and_then(|engine| engine.run(code, keys, rest));
    *store = STORE.take();
    reply.unwrap_or_else(|error| Reply::Error(words(&error)))
}

/// A script's error message, without the traceback.
fn words(error: &mlua::Error) -> String {
    let message = match error {
        mlua::Error::RuntimeError(message) => message.clone(),
        mlua::Error::CallbackError { cause, .. } => return words(cause),
        other => other.to_string(),
    };
    message.lines().next().unwrap_or_default().to_owned()
}

/// An argument of a command.
fn word(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.to_string_lossy()),
        Value::Integer(number) => Some(number.to_string()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

fn to_lua(lua: &Lua, reply: Reply) -> mlua::Result<Value> {
    let named = |name: &str, text: &str| -> mlua::Result<Value> {
        let table = lua.create_table()?;
        table.raw_set(name, text)?;
        Ok(Value::Table(table))
    };
    Ok(match reply {
        Reply::Status(word) => named("ok", &word)?,
        Reply::Error(message) => named("err", &message)?,
        Reply::Number(number) => Value::Integer(number),
        Reply::Text(text) => Value::String(lua.create_string(text)?),
        Reply::Nothing | Reply::NoList => Value::Boolean(false),
        Reply::List(items) => {
            let items: mlua::Result<Vec<Value>> =
                items.into_iter().map(|item| to_lua(lua, item)).collect();
            Value::Table(lua.create_sequence_from(items?)?)
        }
    })
}

fn from_lua(value: Value) -> mlua::Result<Reply> {
    Ok(match value {
        Value::String(text) => Reply::Text(text.to_string_lossy()),
        Value::Integer(number) => Reply::Number(number),
        // Redis truncates the fraction.
        Value::Number(number) => Reply::Number(number as i64),
        Value::Boolean(true) => Reply::Number(1),
        Value::Table(table) => list(&table)?,
        _ => Reply::Nothing,
    })
}

/// A table is a status, an error, or a list that ends before the first `nil`.
fn list(table: &Table) -> mlua::Result<Reply> {
    if let Some(message) = table.raw_get::<Option<String>>("err")? {
        return Ok(Reply::Error(message));
    }
    if let Some(word) = table.raw_get::<Option<String>>("ok")? {
        return Ok(Reply::Status(word.into()));
    }
    let items = table.sequence_values::<Value>().map(|item| from_lua(item?));
    Ok(Reply::List(items.collect::<mlua::Result<_>>()?))
}
