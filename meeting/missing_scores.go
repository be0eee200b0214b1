package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// scoreTableName is the Vietnamese name of the table of scores. The standard
// agenda adopts that table together with the annual report.
const scoreTableName = "bảng điểm"

var (
	// scoreTablePattern matches a name for the table of scores in a result of
	// [name.Search].
	scoreTablePattern = lazy.Regexp(`\b(?:bang (?:cham |tong hop )?diem|ket qua cham diem|scores)\b`)
	// droppableScoreTablePattern matches "và bảng điểm" (and the table of scores) if
	// only the year or the end of a clause follows. Other words may describe the
	// table, and would describe the report without it. Its group is what follows.
	droppableScoreTablePattern = lazy.Regexp(` và ` + scoreTableName + `( năm |[,;.]|$)`)
)

// ItemAdoptingMissingScores returns the agenda item whose name mentions a table of
// scores that the minutes cannot attach. That is so if no scores were entered
// and the secretary's list of attachments mentions none. It returns nil if there
// is no such item, or if the meeting closed without taking it.
func (m *Meeting) ItemAdoptingMissingScores() *Item {
	it := findFunc(m.Items, func(it *Item) bool {
		taken := len(it.Spans) > 0 || m.Phase() != Ended
		return it.Part == Scores && !it.Skipped && taken && strings.Contains(name.Fold(it.Name), scoreTableName)
	})
	if it == nil || m.Info.ListsScoresAsAttachment() || slices.ContainsFunc(m.Units, m.isRanked) {
		return nil
	}
	return it
}

// isRanked reports whether [Meeting.Ranking] lists u. It avoids ranking thousands
// of members for every frame.
func (m *Meeting) isRanked(u *Unit) bool {
	_, ok := m.totalScore(u, CrossChecked, SelfScored)
	return ok
}

// ListsScoresAsAttachment reports whether the secretary's own list of attachments
// has a table of scores.
func (i Info) ListsScoresAsAttachment() bool {
	return slices.ContainsFunc(strings.Split(i.Attached, "\n"), func(line string) bool {
		line = strings.ReplaceAll(name.Fold(line), "bảng điểm danh", "") // an attendance sheet
		return scoreTablePattern().MatchString(name.Search(line))
	})
}

// EventAttachingScoreTable returns the event payload that adds the table of scores
// to the secretary's list of attachments, for a table that was made elsewhere.
func (m *Meeting) EventAttachingScoreTable() Body {
	info := m.Info
	info.Attached = strings.TrimSpace(info.Attached + "\n" + scoreTableName)
	return InfoChanged{Info: info}
}

// EventsDroppingScoreTable returns the event payloads that remove the words "và
// bảng điểm" (and the table of scores) from the name of an agenda item and from
// its motions, and make it an ordinary item. It returns nil if the name lacks those
// words, or continues with a description of the table.
func (m *Meeting) EventsDroppingScoreTable(it *Item) []Body {
	without := func(s string) string { return droppableScoreTablePattern().ReplaceAllString(s, "$1") }
	renamed := it.NewItem
	renamed.Name = without(it.Name)
	if renamed.Name == it.Name {
		return nil
	}
	renamed.Part = Other
	changes, corrected := []Body{ItemChanged{NewItem: renamed}}, map[string]bool{}
	for _, r := range m.Rounds {
		correction := MotionCorrected{Round: r.ID}
		for _, t := range m.CorrectableMotionTexts(r) {
			if r.Item == it.ID && without(t.Text) != t.Text && !corrected[t.Text] {
				correction.Texts = append(correction.Texts, TextCorrection{Was: t.Text, Now: without(t.Text)})
				// The correction also reaches the later votes on an undecided motion.
				corrected[t.Text] = r.leftMotionUndecided()
			}
		}
		if len(correction.Texts) > 0 {
			changes = append(changes, correction)
		}
	}
	return changes
}
