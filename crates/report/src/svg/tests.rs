//! Tests that any set of samples can be drawn, including edge cases.

use super::{
    shapes::{SIZE, fit, width},
    *,
};
use crate::{
    Timeline,
    picture::{Curve, Curves, Group, Groups},
    timeline::{Lane, Mark, Meaning, Shade, Span},
};

fn groups(samples: Vec<Vec<f64>>) -> Groups {
    let group = |(number, samples)| Group::new(&format!("group <{number}>"), samples);
    let groups = samples.into_iter().enumerate().map(group).collect();
    Groups { title: "how long & \"why\"".to_owned(), unit: "ms", groups }
}

/// Draws a picture, and checks that it is a valid SVG document with a title.
fn drawn(picture: &Picture) -> String {
    let svg = svg(picture).into_string();
    let document = roxmltree::Document::parse(&svg).unwrap_or_else(|it| panic!("{it}: {svg}"));
    let root = document.root_element();
    let title =
        root.children().find(|child| child.has_tag_name(("http://www.w3.org/2000/svg", "title")));
    assert_eq!(title.and_then(|it| it.text()), Some(super::title(picture)));
    assert!(!svg.contains("NaN") && !svg.contains("inf"), "{svg}");
    svg
}

#[test]
fn any_samples_render() {
    let many = |count: u32| (0..count).map(f64::from).collect::<Vec<_>>();
    let sets: Vec<Vec<Vec<f64>>> = vec![
        vec![],
        vec![vec![]],
        vec![vec![], vec![1.0]],
        vec![vec![1.0]],
        vec![vec![0.0; 10], vec![0.0]],
        vec![vec![5.0; 3]],
        vec![vec![-1.0, 1.0]],
        vec![vec![-5.0]],
        vec![vec![f64::MAX, f64::MIN, f64::MIN_POSITIVE]],
        vec![vec![1e-300, 1e300]],
        vec![vec![1e-11, 1e300]],
        vec![vec![1e300, 1.000_000_1e300]],
        vec![vec![1e15, 1e15 + 1.0]],
        vec![vec![f64::NAN], vec![f64::INFINITY, 1.0]],
        vec![vec![f64::NAN]],
        vec![vec![1e-9, 1e-8]],
        vec![many(5_000), many(3)],
        vec![many(5); 300],
        vec![vec![1.0, 50.0, 5_000.0]; 20],
    ];
    for samples in sets {
        let pairs = |samples: &Vec<f64>| {
            let up = samples.iter();
            let down = samples.iter().rev();
            up.copied().zip(down.copied()).collect()
        };
        let lines = samples.iter().map(|it| Curve::new("a line", pairs(it)));
        let lines = lines.collect();
        let title = "one against the other".to_owned();
        let curves = Curves { title, x: "buyers", in_ratios: true, y: "ms", lines };
        drawn(&Picture::Lines(curves));
        drawn(&Picture::Bars(groups(samples.clone())));
        drawn(&Picture::Distribution(groups(samples)));
    }
}

#[test]
fn omitted_groups_are_noted() {
    let bars = drawn(&Picture::Bars(groups(vec![vec![1.0]; 151])));
    assert!(bars.contains("1 more group not shown"));
    let distribution = drawn(&Picture::Distribution(groups(vec![vec![1.0]; 22])));
    assert!(distribution.contains("2 more groups not shown"));
    assert!(distribution.contains("group &lt;0&gt; (1 sample)"), "{distribution}");
    let wide = drawn(&Picture::Distribution(groups(vec![vec![1.0, 1_000.0]])));
    assert!(wide.contains("ms, logarithmic") && !distribution.contains("logarithmic"));
    assert!(drawn(&Picture::Bars(groups(vec![]))).contains("not measured"));
}

fn timeline(lanes: usize, marks: &[(u64, char)]) -> Timeline {
    let span = |from_ns, until_ns, shade| Span { from_ns, until_ns, shade };
    let mark = |&(at_ns, letter): &(u64, char)| Mark { at_ns, letter };
    let lane = |number| {
        Lane::new(
            format!("buyer {number}"),
            vec![
                span(0, 1_000, Shade::Granted),
                span(1_000, 1_500, Shade::Believed),
                span(0, u64::MAX, Shade::Overlap),
            ],
            marks.iter().map(mark).collect(),
        )
    };
    Timeline {
        title: "who had it".to_owned(),
        from_ns: 100,
        until_ns: 2_000,
        legend: vec![(Shade::Granted, Meaning::label("granted"))],
        letters: vec![
            ('X', Meaning::label("oversold")),
            ('T', Meaning::label("ttl")),
            ('W', Meaning::label("sold")),
        ],
        lanes: (0..lanes).map(lane).collect(),
        ..Timeline::default()
    }
}

#[test]
fn any_timeline_renders() {
    let marks: Vec<_> =
        (0..500).map(|at| (at * 4, ['W', 'K', 'T', 'X'][at as usize % 4])).collect();
    for lanes in [0, 1, 2, 12, 13, 200, 201] {
        for marks in [&[][..], &[(1_200, 'X')], &marks] {
            let svg = drawn(&Picture::Timeline(timeline(lanes, marks)));
            let is_truncated = svg.contains(&format!("the first 200 of {lanes} rows"));
            assert_eq!(is_truncated, lanes > 200);
        }
    }
    let no_time = Timeline { until_ns: 100, ..timeline(2, &marks) };
    drawn(&Picture::Timeline(no_time));
    let backwards = Timeline { until_ns: 0, from_ns: u64::MAX, ..timeline(2, &marks) };
    drawn(&Picture::Timeline(backwards));
}

/// A symbol is labelled in place if there is room, and is otherwise in the legend.
#[test]
fn oversold_writes_are_labelled() {
    let labels = |lanes, marks| {
        drawn(&Picture::Timeline(timeline(lanes, marks))).matches(">oversold<").count()
    };
    assert_eq!(labels(2, &[(5, 'W')]), 0);
    assert_eq!(labels(2, &[(5, 'X')]), 2, "one in each lane");
    assert_eq!(labels(40, &[(5, 'X')]), 1, "in the legend");
}

#[test]
fn a_pause_is_one_span() {
    let svg = drawn(&Picture::Timeline(timeline(1, &[(200, 'S'), (700, 'C')])));
    assert_eq!(svg.matches("class=\"pause\"").count(), 1, "{svg}");
    assert!(svg.contains(">paused for ") && !svg.contains(">S<") && !svg.contains(">C<"), "{svg}");
    // Other timelines use these letters on their own.
    let svg = drawn(&Picture::Timeline(timeline(1, &[(200, 'C'), (700, 'S')])));
    assert!(!svg.contains("pause") && svg.contains(">S<") && svg.contains(">C<"), "{svg}");
}

/// On a telephone, long words are on several lines, and none are cut.
#[test]
fn narrow_timeline_keeps_its_legend() {
    let meaning = "resumes, finishes the rest of its work, and then writes the stock";
    let mut timeline = timeline(2, &[(1_050, 'C')]);
    timeline.letters.push(('C', Meaning::label(meaning)));
    let svg = narrow(&timeline, 330).into_string();
    let document = roxmltree::Document::parse(&svg).unwrap();
    let texts = document.descendants().filter(|it| it.tag_name().name() == "text");
    let text = texts.filter_map(|it| it.text()).collect::<Vec<_>>().join(" ");
    assert!(text.contains(meaning) && !text.contains('…'), "{text}");
}

#[test]
fn texts_are_cut_in_their_middle() {
    assert_eq!(fit("short", SIZE, 200), "short");
    let cut = fit("a name that goes on and on and ends in 17", SIZE, 200);
    assert!(cut.starts_with("a name") && cut.contains('…') && cut.ends_with("in 17"), "{cut}");
    assert!(width(&cut, SIZE) <= 200, "{cut}");
    assert_eq!(fit("long", SIZE, 1), "…");
}
