use std::io::Write;

use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD, Engine};
use flate2::{Compression, write::GzEncoder};
use rand::{RngExt, SeedableRng, rngs::SmallRng};
use serde_json::json;

use super::*;

fn after_request(uri: &str, header: &str, body: impl AsRef<[u8]>) -> Secrets {
    let headers = header.split_once(": ").into_iter();
    let headers = headers.map(|(name, value)| (name.parse().unwrap(), value.parse().unwrap()));
    let secrets = Secrets::default();
    secrets.add_request(&uri.parse().unwrap(), &headers.collect(), body.as_ref(), Priority::Low);
    secrets
}

fn after_login(password: &str) -> Secrets {
    let secrets = after_request("/admin/login", "", json!({ "password": password }).to_string());
    secrets.add_names(["admin", "password", "password_resets", "oauth2_tokens"]);
    secrets
}

#[test]
fn a_secret_is_learned_from_every_part_of_a_request() {
    const SECRET: &str = "7Hq2Lw9Zr4x81Kd0";
    let multipart = "content-type: multipart/form-data; boundary=x";
    let filler = "a".repeat(1_100_000);
    let large = format!(r#"{{"a": "{filler}", "pwd": "@", "b": "{filler}"}}"#);
    let deep = format!(r#"{}{{"pwd": "@"}}"#, "[".repeat(500));
    let basic =
        format!("authorization: Basic {}", BASE64_STANDARD.encode(format!("ordinary:{SECRET}")));
    for (uri, header, body) in [
        ("/?access_token=@&title=ordinary", "", ""),
        ("/?next=%2Fa%3Ftoken%3D@", "", ""),
        ("/password/reset/@", "", ""),
        ("/", "cookie: flash=An+ordinary+text; id=s%3A@.signed", ""),
        ("/", "authorization: Bearer @", ""),
        ("/", &basic, ""),
        ("/", "x-auth: @", ""),
        ("/", "referer: http://localhost/a?token=@", ""),
        ("/", "", "user[password]=@&title=ordinary"),
        ("/", "", "data=%7B%22apiKey%22%3A%22@%22%7D"),
        ("/", "", r#"{"tokens": [{"a": "@"}], "key": "ordinary"}"#),
        ("/", "", r#"{"password": null, "a": ["ordinary"], "b": "{\"pwd\": \"@\"}"}"#),
        ("/", "", r#"[{"value": "@", "name": "smtp_password"}, {"value": "ordinary"}]"#),
        ("/", "", r#"{"dsn": "smtp://ordinary:7Hq2Lw9Zr4x81Kd0\u0040localhost"}"#),
        ("/", "", &large),
        ("/", "", &deep),
        ("/", "", r#"{"query": "mutation { setPassword(a: \"ordinary\", b: {apiKey: \"@\"}) }"}"#),
        (
            "/",
            "",
            r#"{"variables": {"p": "@"}, "query": "mutation($p: ordinary!) { a(pwd: $p) }"}"#,
        ),
        ("/", "", r#"mutation($password: ordinary = "@") { a }"#),
        ("/", "", r#"mutation { a(secret: """@""") }"#),
        ("/", "", "<login><password>@</password><user>ordinary</user></login>"),
        ("/", "", "user: ordinary\npassword: @\n"),
        ("/", multipart, "--x\r\nContent-Disposition: form-data; name=pwd\r\n\r\n@\r\n--x--"),
        (
            "/",
            multipart,
            "--x\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\n{\"pwd\":\"@\"}\r\n--x--",
        ),
    ] {
        let [uri, header, body] = [uri, header, body].map(|text| text.replace('@', SECRET));
        let masked = after_request(&uri, &header, &body).mask_value(&format!("{SECRET} ordinary"));
        assert_eq!(masked, "*** ordinary", "{uri} {header} {body:.100}");
    }
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(br#"{"pin": 4711, "max_tokens": 100}"#).unwrap();
    let secrets = after_request("/", "content-encoding: gzip", encoder.finish().unwrap());
    assert_eq!(secrets.mask_value("4711 47110 100"), "*** 47110 100");
}

#[test]
fn a_secret_is_masked_however_it_is_escaped_or_cut() {
    for (password, text, masked) in [
        ("Made'up7Hq2", r"'Made''up7Hq2' Made\'up7Hq2 Made&#x27;up7Hq2", "'***' *** ***"),
        ("a\"b\\c/d", r#"a\"b\\c\/d, a\\\"b\\\\c/d, a%22b%5Cc%2Fd"#, "***, ***, ***"),
        ("pä 🔑1", r"p\u00e4 \ud83d\udd111, p%C3%A4+%F0%9F%94%911", "***, ***"),
        ("a%41b<7", "a%2541b%3C7, a%41b&lt;7", "***, ***"),
        ("hunter2", r"\x68756e74657232 aHVudGVyMg==", r"\*** ***=="),
        ("7Hq2Lw9Zr4", "'a 7Hq2…' '…9Zr4' Hq2Lw9Zr", "'a ***…' '…***' ***"),
        ("swordfish", "login with swordfish failed", "login with *** failed"),
    ] {
        assert_eq!(after_login(password).mask_output(text), masked);
    }
    assert_eq!(after_login("swordfish").mask_value("saltswordfish"), "salt***");
}

#[test]
fn a_password_masks_no_name() {
    let names = "Race in POST /admin/password: admin has 2 new rows. admin.password, \
        password_resets_pkey, django_admin_log, oauth2_tokens, SELECT password FROM \"admin\", \
        Unknown column 'password', form['password'], {\"password\": 1}, password=1, GET admin:count";
    for password in ["password", "admin", "password123", "my_password_1", "oauth2"] {
        let secrets = after_login(password);
        assert_eq!(secrets.mask_output(names), names, "{password}");
        assert_eq!(secrets.mask_message(names), names, "{password}");
        assert_eq!(secrets.mask_value(password), MASK);
        for text in ["password=#&a", "a = '#'", "{\"a\": \"#\"}", "Key (a)=(#)", "password: #"] {
            assert_eq!(secrets.mask_message(&text.replace('#', password)), text.replace('#', MASK));
        }
    }
    assert_eq!(after_login("test").mask_message("the test database"), "the test database");
}

#[test]
fn a_password_that_is_also_the_user_is_masked_only_as_a_password() {
    for (password, text, masked) in [
        ("postgres", "postgres://postgres:postgres@db", "postgres://postgres:***@db"),
        ("postgres", "django.db.backends.postgresql", "django.db.backends.postgresql"),
        (
            "root",
            "/root/a {'PASSWORD': 'root'} mysql -proot",
            "/root/a {'PASSWORD': '***'} mysql -p***",
        ),
        (
            "password",
            "wrong password\nPGPASSWORD=password\npassword",
            "wrong password\nPGPASSWORD=***\n***",
        ),
    ] {
        let secrets = Secrets::default();
        secrets.add_login(password, password);
        assert_eq!(secrets.mask_output(text), masked);
    }
}

#[test]
fn a_password_hash_shows_only_its_algorithm() {
    for (text, masked) in [
        ("password=pbkdf2_sha256$870000$Zk3$a+b/c=, id=1", "password=pbkdf2_sha256$***, id=1"),
        ("VALUES ('$2y$12$N9qo8uLO./ickg…', $2)", "VALUES ('$2y$***…', $2)"),
        ("is $argon2id$v=19$m=65536,t=3,p=4$c29t$RdesA.", "is $argon2id$***."),
        ("'scrypt:32768:8:1$Ab1$9f'", "'scrypt:***'"),
        ("algorithm=pbkdf2_sha256, price=$2", "algorithm=pbkdf2_sha256, price=$2"),
    ] {
        assert_eq!(Secrets::default().mask_value(text), masked);
        assert_eq!(Secrets::default().mask_message(masked), masked);
    }
}

#[test]
fn an_encoded_value_shows_only_its_size() {
    let secrets = Secrets::default();
    let php = BASE64_STANDARD.encode(r#"a:2:{s:6:"_token";s:10:"7Hq2Lw9Zr4";s:4:"cart";i:12;}"#);
    for (text, masked) in [
        (format!("payload={php}, a"), "payload=<72 encoded bytes>, a"),
        (format!("'{}\n{}'", &php[..60], &php[60..]), "'<73 encoded bytes>'"),
        (format!("'{}…'", &php[..39]), "'<39+ encoded bytes>'"),
        (format!("GET /cart/{php}"), "GET /cart/<72 encoded bytes>"),
        (format!("0x{}", "80a5".repeat(20)), "<82 encoded bytes>"),
    ] {
        assert_eq!(secrets.mask_value(&text), masked);
    }
    let mut random = SmallRng::seed_from_u64(1);
    for _ in 0..1_000 {
        let [data, signature] =
            random.random::<[[u8; 32]; 2]>().map(|bytes| BASE64_URL_SAFE_NO_PAD.encode(bytes));
        let session = format!(".eJx{data}:1tXyZa:{signature}");
        assert_eq!(secrets.mask_value(&session), "<98 encoded bytes>");
    }
    for text in [
        "/app/Http/Controllers/Api/V2/OrderItemController.php:41",
        "org.hibernate.engine.jdbc.spi.SqlExceptionHelper.convert",
        "order:3f2b8c1e-9d4a-4c7b-8e21-5a6f7b8c9d0e:2026-01-01T10:00:00Z",
        "AbstractAddItemToOrderByIdAndCodeMutationResolverFactory",
    ] {
        assert_eq!(secrets.mask_output(text), text);
    }
}

#[test]
fn malformed_input_does_not_panic() {
    let parts: Vec<&str> = r#"pwd = : " """ \ \u d83d 00e9 % C3 & &# ; é … { } [ < > / $ @ ' x - $2y$ aB3dE6gH9jK2mN5p"#.split(' ').collect();
    let mut random = SmallRng::seed_from_u64(1);
    for _ in 0..2_000 {
        let text: String = (0..12).map(|_| parts[random.random_range(0..parts.len())]).collect();
        let secrets = after_request("/", "", &text);
        secrets.add_login("", "7Hq2");
        secrets.add_login("", &text[text.floor_char_boundary(9)..]);
        assert!(!secrets.mask_output(&format!("{text} 7Hq2")).contains("7Hq2"), "{text}");
    }
}
