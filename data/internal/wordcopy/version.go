package wordcopy

import (
	"path/filepath"
	"strings"
	"unicode/utf8"

	"thuky/data/internal/exportdir"
	"thuky/data/internal/origin"
	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/returned"
)

// maxVersions is how many of the latest versions are compared with a file that
// does not name its own.
const maxVersions = 50

// minSimilarity is the least similarity, as a percentage, of such a file to the
// version that it is taken to come from.
const minSimilarity = 50

// findSent returns the version of the minutes of m that back was made from. If back
// does not name one, it returns the most similar.
func findSent(m *meeting.Meeting, back file, exportFolder string) (file, error) {
	from := back.origin
	if from == (origin.Origin{}) {
		return findMostSimilar(m, back)
	}
	if from.Meeting != origin.MeetingOf(m) {
		return file{}, errOtherMeeting
	}
	if from.Kind == paper.ConfidentialKind {
		return file{}, errConfidential
	}
	if from.Seq > m.Head().Seq {
		return file{}, errLaterVersion
	}
	named, err := render(m, max(1, from.Seq), from.Kind)
	if err != nil || named.origin == from {
		return named, err
	}
	for _, folder := range []string{exportFolder, exportdir.Private(exportFolder, m)} { // it may be outdated
		if original, found := findExported(folder, from); found {
			return original, nil
		}
	}
	return named, nil
}

// findExported returns the Word file in folder that has the given origin and has
// not been edited since its export.
func findExported(folder string, from origin.Origin) (_ file, found bool) {
	manifest := exportdir.ReadManifest(folder)
	for name := range manifest {
		if filepath.Ext(name) != ".docx" || !filepath.IsLocal(name) {
			continue
		}
		raw, err := readBytes(filepath.Join(folder, name))
		if err != nil || !manifest.IsUnedited(name, raw) {
			continue
		}
		if f, err := parse(raw); err == nil && f.origin == from {
			return f, true
		}
	}
	return file{}, false
}

// findMostSimilar returns the recent version of the minutes of m that is most
// similar to back.
func findMostSimilar(m *meeting.Meeting, back file) (file, error) {
	best, highest := file{}, 0.0
	try := func(seq uint64, kind string) error {
		f, err := render(m, seq, kind)
		if s := similarity(f.paragraphs, back.paragraphs); s > highest {
			best, highest = f, s
		}
		return err
	}
	for seq := m.Head().Seq; seq > 0 && m.Head().Seq-seq < maxVersions && highest < 1; seq-- {
		if err := try(seq, origin.Minutes); err != nil {
			return file{}, err
		}
	}
	if 100*highest < minSimilarity {
		return file{}, errNotMinutes
	}
	err := try(best.origin.Seq, origin.Draft)
	return best, err
}

// similarity returns the share of the text of a and b, from 0 to 1, that is in
// paragraphs which both have. b must have some text.
func similarity(a, b []returned.Paragraph) float64 {
	unmatched, shared, all := map[string]int{}, 0, 0
	for _, p := range a {
		text := textOf(p)
		unmatched[text]++
		all += len(text)
	}
	for _, p := range b {
		text := textOf(p)
		all += len(text)
		if unmatched[text] > 0 {
			unmatched[text]--
			shared += 2 * len(text)
		}
	}
	return float64(shared) / float64(all)
}

// textOf returns the text of a paragraph or row.
func textOf(p returned.Paragraph) string { return markup.Text(p.Spans) + strings.Join(p.Cells, " ") }

// A length is an amount of text.
type length struct{ words, characters int }

// measure returns the length of paragraphs and their comments. A tracked change
// counts as a word.
func measure(paragraphs []returned.Paragraph) (l length) {
	add := func(text string) {
		l.words += strings.Count(text, " ") + 1
		l.characters += utf8.RuneCountInString(text)
	}
	for _, p := range paragraphs {
		add(textOf(p))
		l.words += len(p.Revisions)
		for _, comment := range p.Comments {
			add(comment.Text)
		}
	}
	return l
}
