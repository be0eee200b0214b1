package meeting

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// CriterionKind determines how the points for a scoring criterion count towards
// the total: as basic points, a bonus or a penalty.
type CriterionKind string

// The types of criterion. Penalty points are entered as positive numbers and
// subtracted.
const (
	Basic   CriterionKind = ""
	Bonus   CriterionKind = "bonus"   // added to the total (điểm thưởng)
	Penalty CriterionKind = "penalty" // subtracted from the total (điểm trừ)
)

// Criterion is a heading under which members are scored (tiêu chí chấm điểm).
type Criterion struct {
	ID   ID            `json:"id"`
	Name string        `json:"name"`
	Kind CriterionKind `json:"kind,omitempty"`
	Max  Points        `json:"max"` // the maximum score (điểm chuẩn); 0 means no maximum
}

// Stage identifies who gave a score: the member itself or a reviewer.
type Stage string

// The values of Stage, which say who gave a score.
const (
	SelfScored   Stage = "self"    // by the member itself (tự chấm)
	CrossChecked Stage = "crossed" // by a reviewer or another member (thẩm định, chấm chéo)
)

// Score holds the points that a member got for one criterion, either from
// itself or from a reviewer, as Stage says. Points is nil if no score is given.
type Score struct {
	Unit      ID      `json:"unit"`
	Criterion ID      `json:"criterion"`
	Stage     Stage   `json:"stage"`
	Points    *Points `json:"points"`
}

// scoreKey is the key of a member's map of scores.
type scoreKey struct {
	criterion ID
	stage     Stage
}

// CriteriaSet replaces the whole ordered list of criteria by which members are
// scored.
type CriteriaSet struct {
	Criteria []Criterion `json:"criteria"`
	With     bool        `json:"with,omitempty"` // undone together with the previous event
}

// ScoresEntered sets or clears several scores in one event.
type ScoresEntered struct {
	Scores []Score `json:"scores"`
	With   bool    `json:"with,omitempty"` // undone together with the previous event

	Headings ScoreHeadings `json:"headings,omitzero"` // an empty heading keeps the current one
}

// ScoreHeadings holds the headings that an imported table has over its overall scores, which belong
// to no named criterion. A heading is empty if the table has no such column.
type ScoreHeadings struct {
	Own   string `json:"own,omitempty"`   // over the scores that members gave themselves
	Given string `json:"given,omitempty"` // over the scores that others gave them
	Total string `json:"total,omitempty"` // over the sums of other columns
}

func (b CriteriaSet) isUndoneWithPreviousEvent() bool   { return b.With }
func (b ScoresEntered) isUndoneWithPreviousEvent() bool { return b.With }

var (
	_ = registerEvent[CriteriaSet]()
	_ = registerEvent[ScoresEntered]("scores-entered/2")
)

// Criterion returns the criterion with the given ID, or nil if there is none.
func (m *Meeting) Criterion(id ID) *Criterion { return pointerByID(m.Criteria, id) }

// maxPoints returns the highest score allowed for the criterion.
func (c Criterion) maxPoints() Points {
	if c.Max == 0 {
		return MostPoints
	}
	return c.Max
}

func (c Criterion) check() error {
	return firstError(
		checkNotBlank(c.Name),
		checkOneOf(c.Kind, Basic, Bonus, Penalty),
		refuseIf(c.Max < 0 || c.Max > MostPoints, ErrRange, c.Max),
	)
}

// Kind returns the name and version of the event in the record.
func (CriteriaSet) Kind() string { return "criteria-set/1" }

// check rejects removing a criterion that has scores, or lowering its maximum
// below one of them.
func (b CriteriaSet) check(m *Meeting, _ time.Time) error {
	given, names := map[ID]Criterion{}, map[string]bool{}
	var added []ID
	for _, c := range b.Criteria {
		_, twice := given[c.ID]
		folded := name.Recorded(c.Name)
		err := firstError(c.check(), refuseIf(twice, ErrTaken, c.ID), refuseIf(names[folded], ErrSameName, c.Name))
		if err != nil {
			return err
		}
		given[c.ID], names[folded] = c, true
		if m.Criterion(c.ID) == nil {
			added = append(added, c.ID)
		}
	}

	for _, u := range m.Units {
		for _, c := range m.Criteria {
			for _, stage := range []Stage{SelfScored, CrossChecked} {
				p, ok := u.scores[scoreKey{c.ID, stage}]
				if !ok {
					continue
				}
				updated, kept := given[c.ID]
				if !kept {
					return refuse(ErrScored)
				}
				if p > updated.maxPoints() {
					return refuse(ErrScore, u.Name, c.Name, updated.maxPoints())
				}
			}
		}
	}

	return firstError(m.checkNewIDs(added), refuseIf(slices.Equal(b.Criteria, m.Criteria), ErrNoChange))
}

// apply also drops the imported headings if a basic criterion is added, removed or renamed, because
// they then describe other columns.
func (b CriteriaSet) apply(m *Meeting, _ Event) {
	isBasic := func(c Criterion) bool { return c.Kind == Basic }
	haveSameName := func(x, y Criterion) bool { return x.Name == y.Name }
	if !slices.EqualFunc(filter(m.Criteria, isBasic), filter(b.Criteria, isBasic), haveSameName) {
		m.ScoreHeadings = ScoreHeadings{}
	}

	m.Criteria = slices.Clone(b.Criteria)
}

// Kind returns the name and version of the event in the record. Version 2 adds Headings.
func (b ScoresEntered) Kind() string {
	return versionedKind("scores-entered", b.Headings != ScoreHeadings{})
}

func (b ScoresEntered) check(m *Meeting, _ time.Time) error {
	if len(b.Scores) == 0 {
		return refuse(ErrEmpty)
	}

	type cell struct {
		unit ID
		scoreKey
	}
	seen, changes := map[cell]bool{}, false
	for _, s := range b.Scores {
		if err := checkOneOf(s.Stage, SelfScored, CrossChecked); err != nil {
			return err
		}
		u, c := m.Unit(s.Unit), m.Criterion(s.Criterion)
		key := scoreKey{s.Criterion, s.Stage}
		switch {
		case u == nil:
			return refuse(ErrUnknown, s.Unit)
		case c == nil:
			return refuse(ErrUnknown, s.Criterion)
		case seen[cell{s.Unit, key}]:
			return refuse(ErrStatusTwice, u.Name)
		case s.Points != nil && (*s.Points < 0 || *s.Points > c.maxPoints()):
			return refuse(ErrScore, u.Name, c.Name, c.maxPoints())
		}

		seen[cell{s.Unit, key}] = true
		old, had := u.scores[key]
		addedOrCleared := had != (s.Points != nil)
		changes = changes || addedOrCleared || (had && old != *s.Points)
	}
	return refuseIf(!changes, ErrNoChange)
}

func (b ScoresEntered) apply(m *Meeting, _ Event) {
	m.ScoreHeadings = ScoreHeadings{
		Own:   cmp.Or(b.Headings.Own, m.ScoreHeadings.Own),
		Given: cmp.Or(b.Headings.Given, m.ScoreHeadings.Given),
		Total: cmp.Or(b.Headings.Total, m.ScoreHeadings.Total),
	}

	for _, s := range b.Scores {
		u, key := m.Unit(s.Unit), scoreKey{s.Criterion, s.Stage}
		switch {
		case s.Points == nil:
			delete(u.scores, key)
		case u.scores == nil:
			u.scores = map[scoreKey]Points{key: *s.Points}
		default:
			u.scores[key] = *s.Points
		}
		if len(u.scores) == 0 {
			u.scores = nil // the same state as if no score had ever been entered
		}
	}
}

// Points is a score in hundredths of a point: 9750 is 97.5 points.
type Points int64

// MostPoints is the highest single score: one million points.
const MostPoints Points = 1_000_000_00

// String formats p with a decimal comma and no trailing zeros, as in
// Vietnamese: "97,5", "100", "-2,25". It uses no thousands separator, so that
// ParsePoints can read the result.
func (p Points) String() string {
	sign := ""
	if p < 0 {
		sign, p = "-", -p
	}
	s := sign + strconv.FormatInt(int64(p/100), 10)
	if cents := p % 100; cents != 0 {
		s += "," + strings.TrimRight(fmt.Sprintf("%02d", int64(cents)), "0")
	}
	return s
}

// ParsePoints parses a score such as "97,5", "97.5", "1.234,5", "1,234.5" or
// "1.234.567". The last separator is the decimal one if it occurs once and is
// followed by one or two digits. The other separator may group thousands.
//
// ParsePoints returns ErrPoints for anything else, including words, more than
// two decimals, negative numbers, numbers above MostPoints, and the ambiguous
// "1.234".
func ParsePoints(s string) (Points, error) {
	text := name.Normalize(s)
	whole, cents, groups := text, "", ""
	if at := strings.LastIndexAny(text, ",."); at >= 0 {
		sign := text[at : at+1]
		switch tail := text[at+1:]; {
		case strings.Count(text, sign) > 1:
			groups = sign
		case len(tail) < 1 || len(tail) > 2:
			return 0, refuse(ErrPoints, text)
		default:
			whole, cents, groups = text[:at], tail, map[string]string{",": ".", ".": ","}[sign]
		}
	}
	whole, grouped := removeGroupSeparators(whole, groups)
	const maxDigits = 12 // more than MostPoints has, and far too few to overflow an int64
	validWhole := grouped && isDigits(whole) && len(whole) <= maxDigits
	validCents := cents == "" || isDigits(cents)
	if !validWhole || !validCents {
		return 0, refuse(ErrPoints, text)
	}
	n, err := strconv.ParseInt(whole+(cents + "00")[:2], 10, 64)
	if err != nil || Points(n) > MostPoints {
		return 0, refuse(ErrPoints, text)
	}
	return Points(n), nil
}

// removeGroupSeparators removes the given thousands separator from s. It
// returns false if the separator does not divide the digits into groups of
// three.
func removeGroupSeparators(s, sign string) (string, bool) {
	if sign == "" || !strings.Contains(s, sign) {
		return s, true
	}
	groups := strings.Split(s, sign)
	for i, g := range groups {
		validLeadingGroup := i == 0 && len(g) >= 1 && len(g) <= 3
		if !validLeadingGroup && len(g) != 3 {
			return "", false
		}
	}
	return strings.Join(groups, ""), true
}

// isDigits reports whether s consists of one or more ASCII digits.
func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

// Score returns a member's points for a criterion, and reports whether there is
// such a score. The stage selects the member's own score or the reviewers'
// score.
func (m *Meeting) Score(unit, criterion ID, stage Stage) (Points, bool) {
	u := m.Unit(unit)
	if u == nil {
		return 0, false
	}
	return u.Score(criterion, stage)
}

// Score returns the member's points for a criterion, and reports whether there
// is such a score. The stage selects the member's own score or the reviewers'
// score.
func (u *Unit) Score(criterion ID, stage Stage) (Points, bool) {
	p, ok := u.scores[scoreKey{criterion, stage}]
	return p, ok
}

// Subtotal returns the sum of a member's scores for the criteria of one type,
// such as bonuses. The stages say whose scores to use, the member's own or the
// reviewers', in order of preference. Penalties are summed as positive numbers.
// It returns false if there are no such scores.
func (m *Meeting) Subtotal(unit ID, kind CriterionKind, stages ...Stage) (Points, bool) {
	u := m.Unit(unit)
	if u == nil || len(u.scores) == 0 {
		return 0, false
	}
	return m.sumByKind(kind, u.scoreLookup(stages))
}

// scoreLookup returns a function that looks up the member's score for a
// criterion. The stages say whose score to use, the member's own or the
// reviewers', in order of preference.
func (u *Unit) scoreLookup(stages []Stage) func(criterion ID) (Points, bool) {
	return func(criterion ID) (Points, bool) {
		for _, s := range stages {
			if p, ok := u.scores[scoreKey{criterion, s}]; ok {
				return p, true
			}
		}
		return 0, false
	}
}

// sumByKind adds up the scores for the criteria of one type, such as bonuses,
// and reports whether any of them has a score. The given function looks up each
// score.
func (m *Meeting) sumByKind(kind CriterionKind, points func(criterion ID) (Points, bool)) (sum Points, given bool) {
	for _, c := range m.Criteria {
		if c.Kind != kind {
			continue
		}
		if p, ok := points(c.ID); ok {
			sum, given = sum+p, true
		}
	}
	return sum, given
}

// Sum returns the total score over all criteria, adding bonuses and subtracting
// penalties. The given function looks up each score. Sum returns false if no
// criterion has a score.
func (m *Meeting) Sum(points func(criterion ID) (Points, bool)) (Points, bool) {
	basic, given := m.sumByKind(Basic, points)
	bonus, more := m.sumByKind(Bonus, points)
	penalty, less := m.sumByKind(Penalty, points)
	return basic + bonus - penalty, given || more || less
}

// Total returns a member's total score, adding bonuses and subtracting
// penalties. For each criterion it uses the reviewers' score if there is one,
// and otherwise the score that the member gave itself. It returns false if the
// member has no scores.
func (m *Meeting) Total(unit ID) (Points, bool) {
	return m.totalScore(m.Unit(unit), CrossChecked, SelfScored)
}

// SelfTotal is like [Meeting.Total], but uses only the scores that the member
// gave itself.
func (m *Meeting) SelfTotal(unit ID) (Points, bool) {
	return m.totalScore(m.Unit(unit), SelfScored)
}

func (m *Meeting) totalScore(u *Unit, stages ...Stage) (Points, bool) {
	if u == nil || len(u.scores) == 0 {
		return 0, false
	}
	return m.Sum(u.scoreLookup(stages))
}

// Ranked is a member with its total score and rank.
type Ranked struct {
	Unit  *Unit
	Total Points
	Rank  int  // from 1; if two tie for second place, both are 2 and the next is 4
	Tied  bool // another member has the same total
}

// Ranking returns the members that have scores, highest total first. Tied
// members keep their order in the member list.
func (m *Meeting) Ranking() []Ranked {
	var out []Ranked
	for _, u := range m.Units {
		if total, ok := m.totalScore(u, CrossChecked, SelfScored); ok {
			out = append(out, Ranked{Unit: u, Total: total})
		}
	}
	slices.SortStableFunc(out, func(a, b Ranked) int { return cmp.Compare(b.Total, a.Total) })
	for i := range out {
		out[i].Rank = i + 1
		if i > 0 && out[i].Total == out[i-1].Total {
			out[i].Rank, out[i].Tied, out[i-1].Tied = out[i-1].Rank, true, true
		}
	}
	return out
}

// RankingHeading returns the secretary's heading over the figures of [Meeting.Ranking], or "" if her table
// has none. isOwn reports whether there are scores, and the members gave themselves all of them.
func (m *Meeting) RankingHeading() (heading string, isOwn bool) {
	isGiven, isAdjusted := true, false
	for _, u := range m.Units {
		for _, c := range m.Criteria {
			_, hasOwn := u.Score(c.ID, SelfScored)
			_, hasGiven := u.Score(c.ID, CrossChecked)
			isOwn, isGiven = isOwn || hasOwn, isGiven && (hasGiven || !hasOwn)
			isAdjusted = isAdjusted || (c.Kind != Basic && (hasOwn || hasGiven))
		}
	}
	isOwn = isOwn && !slices.ContainsFunc(m.Units, m.hasGivenScore)

	headings := m.ScoreHeadings
	switch {
	case isOwn && !isAdjusted:
		return headings.Own, true
	case isGiven && !isAdjusted:
		return cmp.Or(headings.Given, headings.Total), false
	default:
		return headings.Total, isOwn
	}
}

// hasGivenScore reports whether u has a score that it did not give itself.
func (m *Meeting) hasGivenScore(u *Unit) bool {
	_, ok := m.totalScore(u, CrossChecked)
	return ok
}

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
		return m.ItemHas(it, Scores) && !it.Skipped && taken && strings.Contains(name.Fold(it.Name), scoreTableName)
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
	renamed.Type = Other
	changes, corrected := []Body{ItemChanged{NewItem: renamed}}, map[string]bool{}
	if m.storesPlan {
		changes = append(changes, BusinessPlaced{Rows: []PlanRow{{Type: Scores}}, With: true})
	}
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
