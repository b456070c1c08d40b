//! Short labels for long server names.

use std::collections::BTreeSet;

/// The number of characters of a name that fit on a server's card in the viewer.
const WIDTH: usize = 5;

/// Returns a label for each name. Long names are shortened to a part that is just long enough to
/// tell them all apart, such as the port of an address or the start of a hash.
///
/// ```
/// let names = ["127.0.0.1:8184", "127.0.0.1:8185"].map(String::from);
/// assert_eq!(trace_check::short_names(&names), ["…:8184", "…:8185"]);
/// ```
#[must_use]
pub fn short_names(names: &[String]) -> Vec<String> {
    let chars: Vec<Vec<char>> = names.iter().map(|name| name.chars().collect()).collect();
    let longest = chars.iter().map(Vec::len).max().unwrap_or_default();
    if longest <= WIDTH + 1 || names.len() == 1 {
        return names.to_vec();
    }
    let is_shared = |at: &usize| chars.iter().all(|name| name.get(*at) == chars[0].get(*at));
    let shared = (0..longest).take_while(is_shared).count();
    let labels = |(start, width): (usize, usize)| {
        let label = |name: &Vec<char>| {
            let (start, end) = (start.min(name.len()), name.len().min(start + width));
            let dots = |is_cut: bool| is_cut.then_some('…');
            dots(start > 0)
                .into_iter()
                .chain(name[start..end].iter().copied())
                .chain(dots(end < name.len()))
                .collect()
        };
        Some(chars.iter().map(label).collect::<Vec<String>>())
            .filter(|labels| labels.iter().collect::<BTreeSet<_>>().len() == names.len())
    };
    // Try only the substrings that include the first position at which the names differ.
    let windows = (WIDTH..=4 * WIDTH).flat_map(|width| {
        ((shared + 1).saturating_sub(width)..=shared).map(move |start| (start, width))
    });
    windows.into_iter().find_map(labels).unwrap_or_else(|| names.to_vec())
}
