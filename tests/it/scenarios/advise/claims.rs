//! At every leaf of the decision tree, results and figures are shown only for the printed code.

use super::cases::{self, without_tags};
use crate::support::{binary::text, locklab_server::Server};

/// Whether code only decrements the stock, which is all that a strategy's test or benchmark does.
fn is_plain_sale(code: &str) -> bool {
    let does_more = ["INSERT", "ZADD", "XADD"].iter().any(|write| code.contains(write));
    (code.contains("units = units - 1") || code.contains("DECR")) && !does_more
}

#[tokio::test]
#[ignore = "slow"]
async fn only_measured_code_has_a_test_result_and_a_throughput() {
    let server = Server::start(&[]);
    for decision in cases::all() {
        let is_measured = is_plain_sale(&decision.advice.code);
        let path = cases::path(&decision);
        let page = without_tags(&server.get(&path).await.with_status(200).text);
        assert_eq!(page.contains("Throughput, hot key"), is_measured, "{path}: {page}");
        assert_eq!(page.contains("See a lock fail"), !is_measured, "{path}: {page}");

        // No backend can start, so a test that is attempted ends with exit code 2.
        let output = cases::advise(&decision.command()).await;
        let printed = text(&output.stdout);
        assert_eq!(printed.contains("\nTest:"), is_measured, "{path}: {printed}");
        assert_eq!(output.status.code(), Some(if is_measured { 2 } else { 0 }), "{path}");
        if !path.contains("between=") && !path.contains("failover=") {
            assert!(!printed.contains("sale") && !printed.contains("sold"), "{path}: {printed}");
        }
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn advice_that_writes_rows_points_to_check_app() {
    let server = Server::start(&[]);
    for decision in cases::all() {
        let code = &decision.advice.code;
        let writes_rows = code.contains("UPDATE ") || code.contains("INSERT ");
        let page = without_tags(&server.get(&cases::path(&decision)).await.text);
        let printed = text(&cases::advise(&decision.command()).await.stdout);
        for shown in [page, printed] {
            assert_eq!(shown.contains("locklab check-app"), writes_rows, "{shown}");
        }
    }
}

#[tokio::test]
async fn advice_on_stock_and_bookings_in_sql_links_to_the_transactions_guide() {
    let server = Server::start(&[]);
    for decision in cases::all() {
        let path = cases::path(&decision);
        let expected = decision.advice.language == "sql"
            && !path.contains("stock=job")
            && !path.contains("stock=payout");
        let html = server.get(&path).await.text;
        let link = "href=\"/docs/transactions.md\">A transaction is not a lock";
        assert_eq!(html.contains(link), expected, "{path}");
    }
}
