package editor

import (
	"crypto/sha256"
	"slices"
	"strings"

	"thuky/meeting"
)

// A draft is taken over if its computer stops answering, and another records it. The first computer may
// only have been asleep, and its typist then goes on from where she was.

// LeaveUnfinished keeps the line that [Buffer.RestoreUnsavedChange] found unfinished as text. Its
// label is read only if somebody changes that line here.
func (b *Buffer) LeaveUnfinished() {
	for i := range b.rows {
		if r := &b.rows[i]; r.fresh {
			r.fresh, b.leftUnfinished = false, strings.TrimSpace(r.text)
		}
	}
}

// continuesUnfinished reports whether the present edit has changed r from the line that
// [Buffer.LeaveUnfinished] kept.
func (b *Buffer) continuesUnfinished(r row) bool {
	return b.leftUnfinished != "" && strings.TrimSpace(r.was) == b.leftUnfinished
}

// Drafted lists the versions of passages that a Buffer has had since it was last saved.
type Drafted []draftedVersion

type draftedVersion struct {
	key meeting.EntryKey
	sum [sha256.Size]byte
}

func versionOf(key meeting.EntryKey, lines []string) draftedVersion {
	return draftedVersion{key, sha256.Sum256([]byte(strings.Join(lines, "\n")))}
}

// With returns d followed by the versions in c. It may use the spare capacity of d, as append does.
func (d Drafted) With(c MinutesChange) Drafted {
	for _, s := range c.want {
		for _, e := range s.Entries {
			if !slices.Equal(e.Lines, lastSavedLines(c.readByKey()[e.Key])) {
				d = append(d, versionOf(e.Key, e.Lines))
			}
		}
	}
	return d
}

// Superseding returns c as the successor of the versions in d. If another computer has recorded one
// of them, c replaces it without a conflict.
func (c MinutesChange) Superseding(d Drafted) MinutesChange {
	c.drafted = d
	return c
}

// cutSuperseding divides the edits of c's passages. own has those that replace a version that m has
// from c's own drafts, and rest must be merged with the edits of others.
func (c MinutesChange) cutSuperseding(m *meeting.Meeting, edits []meeting.EntryEdit) (own, rest []meeting.EntryEdit) {
	rest = slices.Clone(edits)
	recorded := map[meeting.EntryKey]draftedVersion{}
	for _, v := range c.drafted {
		if _, isKnown := recorded[v.key]; !isKnown {
			recorded[v.key] = draftedVersion{}
			if lines := m.Wording(v.key).Lines; len(lines) > 0 {
				recorded[v.key] = versionOf(v.key, lines)
			}
		}
		if recorded[v.key] != v {
			continue
		}
		recorded[v.key] = draftedVersion{} // a version may be listed twice

		if at := slices.IndexFunc(rest, func(e meeting.EntryEdit) bool { return e.Key == v.key }); at >= 0 {
			own, rest = append(own, rest[at]), slices.Delete(rest, at, at+1)
		} else if v.key.IsTypedText() { // its new line has become a decision, for example
			own = append(own, meeting.EntryEdit{Key: v.key, EntryWording: m.AsOf(c.seq).Wording(v.key)})
		}
	}
	return own, rest
}
