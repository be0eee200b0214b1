package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// scoreTableName is the Vietnamese name of the table of scores. The standard
// agenda adopts that table together with the annual report.
const scoreTableName = "bảng điểm"

// ItemAdoptingMissingScores returns the agenda item whose name mentions a table of
// scores that the minutes cannot attach. That is so if no scores were entered
// and the secretary's list of attachments mentions none. It returns nil if there
// is no such item, or if the meeting closed without taking it.
func (m *Meeting) ItemAdoptingMissingScores() *Item {
	it := findFunc(m.Items, func(it *Item) bool {
		taken := len(it.Spans) > 0 || m.Phase() != Ended
		return it.Part == Scores && !it.Skipped && taken && strings.Contains(name.Fold(it.Name), scoreTableName)
	})
	if it == nil || m.Info.ListsScoresAsAttachment() || len(m.Ranking()) > 0 {
		return nil
	}
	return it
}

// ListsScoresAsAttachment reports whether the secretary's own list of attachments
// has a table of scores.
func (i Info) ListsScoresAsAttachment() bool {
	return slices.ContainsFunc([]string{"bang diem", "cham diem", "scores"}, func(words string) bool {
		return strings.Contains(name.Search(i.Attached), words)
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
// its motions. It returns nil if the name lacks those words.
func (m *Meeting) EventsDroppingScoreTable(it *Item) []Body {
	without := strings.NewReplacer(" và "+scoreTableName, "").Replace
	renamed := it.NewItem
	renamed.Name = without(it.Name)
	if renamed.Name == it.Name {
		return nil
	}
	changes, corrected := []Body{ItemChanged{NewItem: renamed}}, map[string]bool{}
	for _, r := range m.Rounds {
		correction := MotionCorrected{Round: r.ID}
		for _, t := range m.CorrectableMotionTexts(r) {
			// One correction reaches every vote on the same motion.
			if r.Item == it.ID && without(t.Text) != t.Text && !corrected[t.Text] {
				correction.Texts = append(correction.Texts, TextCorrection{Was: t.Text, Now: without(t.Text)})
				corrected[t.Text] = true
			}
		}
		if len(correction.Texts) > 0 {
			changes = append(changes, correction)
		}
	}
	return changes
}
