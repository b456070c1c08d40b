//! Redirects that keep old links working. When a lesson is retired (removed from the course), a
//! redirect maps its ID to the lesson that replaced it.

/// The redirects of a course.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Redirects(Vec<Redirect>);

/// The new location of a retired lesson's content.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Redirect {
    /// The ID of the retired lesson.
    pub from: String,
    /// The ID of the lesson that replaced it.
    pub to: String,
    /// The index of the page where the retired lesson's content now starts.
    pub page: usize,
}

impl Redirects {
    /// Parses lines of the form `old-id new-id first-page`, where pages are numbered from 1. A `#`
    /// starts a comment.
    ///
    /// # Errors
    ///
    /// Returns the number of the first malformed line.
    pub fn read(text: &str) -> Result<Self, usize> {
        let mut redirects = Vec::new();
        for (number, line) in (1..).zip(text.lines()) {
            let content = line.split('#').next().unwrap_or_default();
            match content.split_whitespace().collect::<Vec<_>>()[..] {
                [] => {}
                [from, to, page] => {
                    let page = page.parse::<usize>().ok().and_then(|page| page.checked_sub(1));
                    let page = page.ok_or(number)?;
                    redirects.push(Redirect { from: from.to_owned(), to: to.to_owned(), page });
                }
                _ => return Err(number),
            }
        }
        Ok(Self(redirects))
    }

    /// Serializes the redirects for [`Redirects::read`].
    pub(crate) fn to_text(&self) -> String {
        self.0.iter().map(|it| format!("{} {} {}\n", it.from, it.to, it.page + 1)).collect()
    }

    /// Iterates over the redirects.
    pub fn iter(&self) -> impl Iterator<Item = &Redirect> {
        self.0.iter()
    }

    /// Returns the redirect for a retired lesson.
    #[must_use]
    pub fn get(&self, slug: &str) -> Option<&Redirect> {
        self.0.iter().find(|redirect| redirect.from == slug)
    }
}
