//! Tests the text rendering of schedules.

use super::*;
use crate::Table;

pub(crate) fn table(steps: &[[&str; 2]]) -> Table {
    let rows = steps.iter().map(|cells| cells.map(str::to_owned).to_vec()).collect();
    Table::new("A race", &CLIENTS, rows)
}

#[test]
fn a_is_on_the_left_and_b_on_the_right() {
    let table = table(&[
        ["SELECT stock\n    FROM products WHERE name = 'a  b' -> (1)", ""],
        ["-- paused", ""],
        ["", "UPDATE products SET stock = 0 -> waits for a lock"],
        ["COMMIT", ""],
    ]);
    let expected = [
        "  A                             B",
        "  ────────────────────────────  ────────────────────────────",
        "  SELECT stock FROM products",
        "    WHERE name = 'a  b' -> (1)",
        "  -- paused",
        "                                UPDATE products SET stock =",
        "                                  0 -> waits for a lock",
        "  COMMIT",
    ];
    assert_eq!(format!("{table:60}").lines().collect::<Vec<_>>(), expected);
}

#[test]
fn statements_stay_whole_and_in_their_column() {
    let columns = r#""shop_product"."available_stock","#.repeat(30);
    let left = format!("SELECT {columns} '日本語日本語'\x1b\t\r\nFROM t -> (1)");
    let right = "redis: SET lock:1 ".to_owned() + &"x".repeat(300);
    let visible = |text: &str| text.replace(|c: char| c == ' ' || c.is_control(), "");
    for width in 40..=80 {
        let text = format!("{:width$}", table(&[[&left, ""], ["", &right]]));
        assert!(!text.contains(['\x1b', '\t', '\r']), "{text:?}");
        let middle = " ".repeat(width / 2 + 1);
        let (b, a): (Vec<&str>, Vec<&str>) =
            text.lines().skip(2).partition(|line| line.starts_with(&middle));
        assert!(a.iter().all(|line| display_width(line) <= width / 2), "{text}");
        assert!(b.iter().all(|line| display_width(line) <= width), "{text}");
        assert_eq!(visible(&a.concat()), visible(&left));
        assert_eq!(visible(&b.concat()), visible(&right));
    }
}

#[test]
fn other_tables_are_not_schedules() {
    for columns in [&["A"][..], &["B", "A"], &["A", "B", "C"], &["a", "b"]] {
        let table = Table::new("", columns, Vec::new());
        assert!(Schedule::of(&table.columns, &table.rows).is_none(), "{columns:?}");
    }
}
