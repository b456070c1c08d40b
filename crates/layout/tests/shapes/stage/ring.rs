//! Tests the positions and sizes of the server cards, with and without a partition.

use cluster::Command;
use layout::{Layout, Point, Rect, Space, sides};
use raft::MAX_SERVERS;
use test_support::harness::TestCluster;
use test_support::{s, servers};

use super::fixtures::{
    LAPTOP, PHONE, PRESENTED, PROJECTOR, STAGES, TABLET, contains, links, partitions,
};

/// Returns the layouts for every cluster size and partition.
fn layouts(space: Space) -> impl Iterator<Item = Layout> {
    (1..=MAX_SERVERS).flat_map(move |count| {
        partitions(count).map(move |sides| Layout::new(space, count, &sides))
    })
}

fn assert_disjoint(rects: &[Rect], layout: &Layout) {
    for (nth, rect) in rects.iter().enumerate() {
        assert!(!rects[..nth].iter().any(|other| other.overlaps(rect)), "{layout:?}");
    }
}

#[test]
fn cards_and_groups_stay_on_the_stage_and_never_overlap() {
    for layout in STAGES.into_iter().flat_map(layouts) {
        let areas: Vec<Rect> = layout.groups.iter().map(|group| group.area).collect();
        assert_disjoint(&layout.cards, &layout);
        assert_disjoint(&areas, &layout);
        assert!(
            layout.cards.iter().chain(&areas).all(|it| layout.space.contains(it)),
            "{layout:?}"
        );
    }
}

#[test]
fn cards_stay_inside_their_group_and_below_its_label() {
    for layout in STAGES.into_iter().flat_map(layouts) {
        for group in &layout.groups {
            for card in group.servers.iter().map(|server| layout.cards[server.slot()]) {
                assert!(contains(&group.area, &card), "{layout:?}");
                assert!(
                    card.top_left().y - group.area.top_left().y >= 1.5 * layout.em,
                    "{layout:?}"
                );
            }
        }
    }
}

#[test]
fn five_cards_cover_about_a_tenth_of_a_full_hd_screen() {
    let cards = Layout::new(PROJECTOR, 5, &[]).cards;
    let fraction = cards.iter().map(|it| it.width * it.height).sum::<f64>() / (1920.0 * 1080.0);
    assert!((0.08..=0.12).contains(&fraction), "{fraction}");
}

#[test]
fn text_is_at_least_twelve_pixels_for_common_clusters() {
    let minority = [servers(&[1, 2]), servers(&[3, 4, 5])];
    for space in [PROJECTOR, LAPTOP, TABLET, PHONE] {
        for (count, sides) in [(3, &[][..]), (5, &[]), (5, &minority)] {
            let layout = Layout::new(space, count, sides);
            assert!(layout.em >= 12.0, "{layout:?}");
        }
    }
}

#[test]
fn five_presented_servers_have_large_text_and_room_for_a_card_on_every_link() {
    for sides in partitions(5).filter(|sides| sides.len() <= 2) {
        let layout = Layout::new(PRESENTED, 5, &sides);
        assert!(layout.min_font() >= 16.0, "{layout:?}");
        let is_open =
            |(from, to): &(_, _)| sides.iter().all(|it| it.contains(*from) == it.contains(*to));
        for (from, to) in links(5).filter(is_open) {
            let center = layout.link(from, to).at(0.5);
            let card = Rect { center, width: 7.5 * layout.em, height: 3.15 * layout.em };
            assert!(!layout.cards.iter().any(|it| it.overlaps(&card)), "{from}→{to}: {layout:?}");
        }
    }
}

#[test]
fn the_bottom_link_of_five_servers_has_room_for_a_card_and_its_arrow() {
    for space in [PROJECTOR, PRESENTED, LAPTOP, TABLET, PHONE] {
        let layout = Layout::new(space, 5, &[]);
        let lane = layout.lane(s(4), s(3));
        assert!(lane.end.x - lane.start.x >= 9.0 * layout.em, "{layout:?}");
    }
}

#[test]
fn a_menu_is_next_to_its_server_and_covers_no_other() {
    let window = Rect { center: Point { x: 640.0, y: 327.0 }, width: 1280.0, height: 720.0 };
    for count in 1..=MAX_SERVERS {
        let layout = Layout::new(PRESENTED, count, &[]);
        for card in &layout.cards {
            let menu = layout.menu_area(card, (368.0, 230.0), &window);
            let near = Rect { width: card.width + 14.0, height: card.height + 14.0, ..*card };
            assert!(contains(&window, &menu), "{menu:?}");
            assert!(near.overlaps(&menu), "{menu:?}");
            // A larger ring may have no gap of this size.
            let spared = if count <= 5 { &layout.cards[..] } else { &[*card] };
            assert!(!spared.iter().any(|it| it.overlaps(&menu)), "{menu:?} in {layout:?}");
        }
    }
}

#[test]
fn the_ring_goes_clockwise_from_the_top() {
    let cards = Layout::new(PROJECTOR, 5, &[]).cards;
    let [first, second, third, fourth, fifth] = [0, 1, 2, 3, 4].map(|nth| cards[nth].center);
    assert!(first.y < second.y && second.y < third.y);
    assert!([fifth, fourth, first, third, second].map(|it| it.x).is_sorted());
}

/// A hidden stage has a size of zero, and a stage that is being resized can have any size.
#[test]
fn a_zero_sized_stage_still_has_finite_geometry() {
    let is_finite = |point: &Point| point.x.is_finite() && point.y.is_finite();
    for (width, height, rem) in
        [(0.0, 0.0, 16.0), (0.0, 500.0, 16.0), (500.0, 0.0, 16.0), (0.0, 0.0, 0.0)]
    {
        for layout in layouts(Space { width, height, rem, is_touch: false }).step_by(3) {
            let areas = layout.groups.iter().map(|group| &group.area);
            for rect in layout.cards.iter().chain(areas) {
                assert!(
                    is_finite(&rect.top_left()) && rect.width >= 0.0 && rect.height >= 0.0,
                    "{layout:?}"
                );
            }
            assert!(layout.em > 0.0 && layout.partition_lines().iter().flatten().all(is_finite));
            for (from, to) in links(layout.cards.len()) {
                let lanes = [layout.lane(from, to), layout.blocked_lane(from, to)];
                let mut points = lanes.iter().flat_map(|lane| lane.arrowhead(layout.em));
                assert!(points.all(|point| is_finite(&point)), "{layout:?}");
            }
        }
    }
}

#[test]
fn a_partition_line_runs_between_neighboring_groups() {
    let sides = [servers(&[1, 2]), servers(&[3, 4, 5])];
    let layout = Layout::new(LAPTOP, 5, &sides);
    let (left, right) = (layout.groups[0].area, layout.groups[1].area);
    let [line] = &layout.partition_lines()[..] else {
        panic!("expected one line between the two sides")
    };
    let gap = left.top_left().x + left.width..right.top_left().x;
    assert!(line.iter().all(|point| gap.contains(&point.x)), "{line:?}");
    assert!(Layout::new(LAPTOP, 5, &[]).partition_lines().is_empty());
}

#[test]
fn every_server_of_a_partitioned_cluster_is_on_one_side() {
    let mut sim = TestCluster::in_hold_mode(3);
    sim.elect_manually(1);
    assert_eq!(sides(&sim.cluster), []);
    sim.partition(&[3]);
    sim.apply(Command::ChangeMembers(servers(&[1, 2, 3, 4])));
    let mut all: Vec<_> = sides(&sim.cluster).iter().flat_map(|side| side.iter()).collect();
    all.sort_unstable();
    assert_eq!(all, [1, 2, 3, 4].map(s), "S4 is on a side although it joined later");
}

#[test]
fn link_handles_cover_nothing_and_a_small_cluster_has_one_on_every_link() {
    for (space, count) in STAGES.into_iter().flat_map(|it| (2..=MAX_SERVERS).map(move |n| (it, n)))
    {
        let layout = Layout::new(space, count, &[]);
        let pairs = links(count).filter(|(from, to)| from < to);
        let lines: Vec<_> = pairs.map(|(from, to)| layout.link(from, to)).collect();
        let mut areas: Vec<Rect> = layout.link_handles(&lines).into_iter().flatten().collect();
        assert!(areas.len() == lines.len() || count > 5 || layout.is_compact, "{layout:?}");
        areas.extend(&layout.cards);
        assert_disjoint(&areas, &layout);
    }
}

#[test]
fn a_frame_encloses_the_tags_and_buttons_of_its_cards() {
    for layout in [PROJECTOR, PRESENTED, LAPTOP, TABLET].into_iter().flat_map(layouts) {
        let all = raft::ServerSet::first(layout.cards.len());
        let layout = Layout { tagged: all, with_buttons: all, ..layout };
        // Buttons do not shrink below the smallest font, although cards do.
        for group in layout.groups.iter().filter(|_| layout.em >= layout.min_font()) {
            for server in group.servers.iter() {
                assert!(contains(&group.area, &layout.outline(server)), "{server}: {layout:?}");
            }
        }
    }
}

#[test]
fn the_tags_of_full_size_cards_stay_below_the_top_strip() {
    let all = STAGES.into_iter().flat_map(layouts);
    for layout in all.filter(|layout| layout.has_strip && !layout.is_compact) {
        let layout = Layout { tagged: raft::ServerSet::first(layout.cards.len()), ..layout };
        for server in layout.tagged.iter() {
            assert!(layout.outline(server).top_left().y >= 2.0 * layout.em, "{server}: {layout:?}");
        }
    }
}
