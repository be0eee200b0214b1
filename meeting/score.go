package meeting

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/name"
)

// CriterionKind says how the points of a criterion count.
type CriterionKind string

// The kinds of criteria. A penalty's points are given without a sign, and taken off.
const (
	Basic   CriterionKind = ""
	Bonus   CriterionKind = "bonus"   // điểm thưởng
	Penalty CriterionKind = "penalty" // điểm trừ
)

// Criterion is what points are given for (tiêu chí chấm điểm).
type Criterion struct {
	ID   ID            `json:"id"`
	Name string        `json:"name"`
	Kind CriterionKind `json:"kind,omitempty"`
	Max  Points        `json:"max"` // điểm chuẩn; 0: no maximum
}

// Stage is who gave the points.
type Stage string

// The stages of scoring.
const (
	SelfScored   Stage = "self"    // tự chấm
	CrossChecked Stage = "crossed" // thẩm định, chấm chéo
)

// Score is the points of a unit under one criterion; nil where none are given.
type Score struct {
	Unit      ID      `json:"unit"`
	Criterion ID      `json:"criterion"`
	Stage     Stage   `json:"stage"`
	Points    *Points `json:"points"`
}

// scored is what a unit keeps a score under.
type scored struct {
	criterion ID
	stage     Stage
}

// CriteriaSet sets the whole list of criteria, in its order.
type CriteriaSet struct {
	Criteria []Criterion `json:"criteria"`
	With     bool        `json:"with,omitempty"` // see joined
}

// ScoresEntered enters scores, or takes them away. All of them are one action.
type ScoresEntered struct {
	Scores []Score `json:"scores"`
	With   bool    `json:"with,omitempty"` // see joined
}

func (b CriteriaSet) joins() bool   { return b.With }
func (b ScoresEntered) joins() bool { return b.With }

var _, _ = register[CriteriaSet](), register[ScoresEntered]()

// Criterion finds a criterion, or nil.
func (m *Meeting) Criterion(id ID) *Criterion { return ref(m.Criteria, id) }

// most is the most that may be given under the criterion.
func (c Criterion) most() Points {
	if c.Max == 0 {
		return MostPoints
	}
	return c.Max
}

func (c Criterion) check() error {
	return first(
		notBlank(c.Name),
		oneOf(c.Kind, Basic, Bonus, Penalty),
		refuseIf(c.Max < 0 || c.Max > MostPoints, ErrRange, c.Max),
	)
}

// Kind is the body's name in the record.
func (CriteriaSet) Kind() string { return "criteria-set/1" }

// check lets no criterion disappear under which there are scores, nor its maximum fall below one of them.
func (b CriteriaSet) check(m *Meeting, _ time.Time) error {
	given, names := map[ID]Criterion{}, map[string]bool{}
	var added []ID
	for _, c := range b.Criteria {
		_, twice := given[c.ID]
		folded := name.Recorded(c.Name)
		if err := first(c.check(), refuseIf(twice, ErrTaken, c.ID), refuseIf(names[folded], ErrSameName, c.Name)); err != nil {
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
				p, ok := u.scores[scored{c.ID, stage}]
				if !ok {
					continue
				}
				now, stays := given[c.ID]
				if err := first(refuseIf(!stays, ErrScored), refuseIf(stays && p > now.most(), ErrScore, u.Name, c.Name, now.most())); err != nil {
					return err
				}
			}
		}
	}
	return first(m.allFresh(added), refuseIf(slices.Equal(b.Criteria, m.Criteria), ErrNoChange))
}

func (b CriteriaSet) apply(m *Meeting, _ Event) { m.Criteria = slices.Clone(b.Criteria) }

// Kind is the body's name in the record.
func (ScoresEntered) Kind() string { return "scores-entered/1" }

func (b ScoresEntered) check(m *Meeting, _ time.Time) error {
	if len(b.Scores) == 0 {
		return refuse(ErrEmpty)
	}
	type cell struct {
		unit ID
		scored
	}
	seen, changes := map[cell]bool{}, false
	for _, s := range b.Scores {
		if err := oneOf(s.Stage, SelfScored, CrossChecked); err != nil {
			return err
		}
		u, c := m.Unit(s.Unit), m.Criterion(s.Criterion)
		key := scored{s.Criterion, s.Stage}
		switch {
		case u == nil:
			return refuse(ErrUnknown, s.Unit)
		case c == nil:
			return refuse(ErrUnknown, s.Criterion)
		case seen[cell{s.Unit, key}]:
			return refuse(ErrStatusTwice, u.Name)
		case s.Points != nil && (*s.Points < 0 || *s.Points > c.most()):
			return refuse(ErrScore, u.Name, c.Name, c.most())
		}
		seen[cell{s.Unit, key}] = true
		old, had := u.scores[key]
		changes = changes || had != (s.Points != nil) || had && old != *s.Points
	}
	return refuseIf(!changes, ErrNoChange)
}

func (b ScoresEntered) apply(m *Meeting, _ Event) {
	for _, s := range b.Scores {
		u, key := m.Unit(s.Unit), scored{s.Criterion, s.Stage}
		switch {
		case s.Points == nil:
			delete(u.scores, key)
		case u.scores == nil:
			u.scores = map[scored]Points{key: *s.Points}
		default:
			u.scores[key] = *s.Points
		}
		if len(u.scores) == 0 {
			u.scores = nil // as if none had ever been given
		}
	}
}

// Points are points of a score, in hundredths: 9750 is "97,5".
type Points int64

// MostPoints is the most that one score may be: a million points.
const MostPoints Points = 1_000_000_00

// String writes points as they are written in Vietnamese, without needless zeros: "97,5", "100", "-2,25". Thousands are
// not parted, so that ParsePoints reads it back.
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

// ParsePoints reads points as people write them: "97,5", "97.5", "1.234,5", "1,234.5", "1.234.567". The last sign that
// stands once and has one or two digits behind it is the decimal one; the other parts groups of three. Anything else is
// refused with ErrPoints: words, more than two decimals, what is negative or above MostPoints, and "1.234", which is a
// thousand to one reader and one to another.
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
	whole, grouped := ungroup(whole, groups)
	const most = 12 // digits: above MostPoints, and far from what an int64 holds
	if !grouped || !digits(whole) || len(whole) > most || cents != "" && !digits(cents) {
		return 0, refuse(ErrPoints, text)
	}
	n, err := strconv.ParseInt(whole+(cents + "00")[:2], 10, 64)
	if err != nil || Points(n) > MostPoints {
		return 0, refuse(ErrPoints, text)
	}
	return Points(n), nil
}

// ungroup takes the sign out that parts a number into groups of three digits, and reports whether it does part it so.
func ungroup(s, sign string) (string, bool) {
	if sign == "" || !strings.Contains(s, sign) {
		return s, true
	}
	groups := strings.Split(s, sign)
	for i, g := range groups {
		if i == 0 && (len(g) < 1 || len(g) > 3) || i > 0 && len(g) != 3 {
			return "", false
		}
	}
	return strings.Join(groups, ""), true
}

// digits reports whether s is one digit or more, and nothing else.
func digits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

// Score is what a unit was given under a criterion; false where it was given nothing.
func (m *Meeting) Score(unit, criterion ID, stage Stage) (Points, bool) {
	u := m.Unit(unit)
	if u == nil {
		return 0, false
	}
	return u.Score(criterion, stage)
}

// Score is what the unit was given under a criterion; false where it was given nothing.
func (u *Unit) Score(criterion ID, stage Stage) (Points, bool) {
	p, ok := u.scores[scored{criterion, stage}]
	return p, ok
}

// Subtotal adds up a unit's scores under the criteria of one kind, each as the first of these stages that gave one. A
// penalty is added up without its sign. It is false where nothing is scored.
func (m *Meeting) Subtotal(unit ID, kind CriterionKind, stages ...Stage) (Points, bool) {
	u := m.Unit(unit)
	if u == nil || len(u.scores) == 0 {
		return 0, false
	}
	return m.add(kind, u.first(stages))
}

// first looks up what a unit was given under a criterion, as the first of these stages that gave something.
func (u *Unit) first(stages []Stage) func(criterion ID) (Points, bool) {
	return func(criterion ID) (Points, bool) {
		for _, s := range stages {
			if p, ok := u.scores[scored{criterion, s}]; ok {
				return p, true
			}
		}
		return 0, false
	}
}

// add adds up points under the criteria of one kind.
func (m *Meeting) add(kind CriterionKind, points func(criterion ID) (Points, bool)) (sum Points, given bool) {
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

// Sum adds up points under all criteria: bonuses are added and penalties taken off. It is false where there are none.
func (m *Meeting) Sum(points func(criterion ID) (Points, bool)) (Points, bool) {
	basic, given := m.add(Basic, points)
	bonus, more := m.add(Bonus, points)
	penalty, less := m.add(Penalty, points)
	return basic + bonus - penalty, given || more || less
}

// Total is a unit's points: under each criterion the cross-checked score, else the self-scored one; bonuses are added
// and penalties taken off. It is false where nothing is scored.
func (m *Meeting) Total(unit ID) (Points, bool) {
	return m.total(m.Unit(unit), CrossChecked, SelfScored)
}

// SelfTotal is a unit's points as it scored itself alone, added up as Total is.
func (m *Meeting) SelfTotal(unit ID) (Points, bool) {
	return m.total(m.Unit(unit), SelfScored)
}

func (m *Meeting) total(u *Unit, stages ...Stage) (Points, bool) {
	if u == nil || len(u.scores) == 0 {
		return 0, false
	}
	return m.Sum(u.first(stages))
}

// Ranked is a unit with its total and its place.
type Ranked struct {
	Unit  *Unit
	Total Points
	Rank  int  // from 1; of two that tie for the second place, both are 2 and the next is 4
	Tied  bool // another unit has the same total
}

// Ranking lists the units that have a total, from high to low; those that tie stand in the order of the units.
func (m *Meeting) Ranking() []Ranked {
	var out []Ranked
	for _, u := range m.Units {
		if total, ok := m.total(u, CrossChecked, SelfScored); ok {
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
