package data

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	units "thuky/meeting/roster"
)

// Beginning is a meeting that is about to be made, or one that is being prepared and is about to take more.
type Beginning struct {
	ID       string
	Known    bool             // it is in the database already
	Bodies   []meeting.Body   // what is about to be recorded
	Plan     units.Plan       // of the roster; zero where there is none
	SameYear *meeting.Summary // the meeting.Twin of one that follows another; nil where there is none
	held     []meeting.Event  // what is recorded
	m        *meeting.Meeting // what they come to
}

// AnotherMeeting is what a roster goes into that makes a meeting of its own: no meeting is called so.
const AnotherMeeting = "new"

// Begin prepares a meeting from the last one, which after names as Find does, from a roster, or from both. A roster alone
// is taken by the meeting that into names as Find does, or, where it is "", by the one that is being prepared and has half
// of its own units in it: so that a roster that is read again updates the meeting it has made. Several such meetings are an
// error; AnotherMeeting is none of them. Nothing is recorded yet.
func (be Backend) Begin(after, into string, r *units.Roster, now time.Time) (Beginning, error) {
	b := Beginning{m: &meeting.Meeting{}}
	var err error
	switch {
	case after != "":
		if b.Bodies, err = be.following(after, now.Location()); err == nil {
			b.SameYear, err = be.sameYear(b.Bodies[0].(meeting.Created).Info)
		}
	case r == nil, into == AnotherMeeting:
	case into != "":
		err = be.named(&b, into)
	default:
		err = be.beingPrepared(&b, *r)
	}
	if err == nil && !b.Known && b.Bodies == nil {
		b.Bodies, err = be.usual(now, r)
	}
	var events []meeting.Event
	if err == nil && !b.Known {
		events, err = meeting.Begin(b.Bodies, now, meeting.SecretarySeat)
	}
	if err == nil && !b.Known {
		b.ID = strconv.Itoa(b.Bodies[0].(meeting.Created).Info.Year) + "-" + string(be.NewID())
		b.m, err = meeting.Fold(events)
	}
	if err == nil && r != nil {
		b.Plan = units.NewPlan(b.m, *r, func() string { return string(be.NewID()) })
		b.Bodies = append(b.Bodies, b.Plan.Bodies()...)
	}
	return b, err
}

// Title is what the meeting is called.
func (b Beginning) Title() string { return b.m.Info.Title }

// Refused is an error where no row of the roster can be taken.
func (b Beginning) Refused() error {
	if n := len(b.Plan.Entries); n > 0 && b.Plan.Count(units.Refused) == n {
		return lang.Errorf(units.ErrInput, lang.Text{
			"Không có dòng nào lấy được: sửa các dòng có lỗi ở trên rồi đọc lại.",
			"No row can be taken: mend those shown above, and read the file again.",
		})
	}
	return nil
}

// usual gives the bodies that begin a meeting of which no more is said than its kind, today, for the members of a roster.
func (be Backend) usual(now time.Time, r *units.Roster) ([]meeting.Body, error) {
	own, err := be.Agendas()
	if err != nil {
		return nil, err
	}
	kind := meeting.TemplateOf(be.Kind, meeting.AllTemplates(be.Lang, own, now))
	if kind.Language.Lang() == lang.Vietnamese {
		now = now.In(meeting.Zone)
	}
	setup := kind.Setup(now.Year(), now, be.NewID)
	if r != nil {
		setup = r.Fit(setup)
	}
	return []meeting.Body{meeting.Created{Setup: setup}}, nil
}

// following gives the bodies that begin the next meeting after the one named.
func (be Backend) following(after string, local *time.Location) ([]meeting.Body, error) {
	id, err := Find(be.Source(), after)
	if err != nil {
		return nil, err
	}
	last, err := Fold(be.Source(), id)
	if err != nil {
		return nil, err
	}
	return meeting.AfterIn(last, local, be.NewID)
}

// sameYear finds a meeting that is of the year and the cluster of one about to be made. One that cannot be read is none.
func (be Backend) sameYear(of meeting.Info) (*meeting.Summary, error) {
	list, err := be.Summaries()
	return meeting.SameYear(of, list), err
}

// named finds the meeting that a roster is to go into; one that has begun takes none from outside.
func (be Backend) named(b *Beginning, into string) error {
	id, err := Find(be.Source(), into)
	if err != nil {
		return err
	}
	events, err := be.Events(id)
	if err != nil {
		return err
	}
	m, err := meeting.Fold(events)
	switch {
	case err != nil:
		return err
	case m.Phase() != meeting.Planned:
		return &meeting.Refusal{Why: meeting.ErrUnitsFixed}
	}
	b.ID, b.Known, b.held, b.m = id, true, events, m
	return nil
}

// beingPrepared finds the one meeting that has not begun yet and is the roster's, if there is any.
func (be Backend) beingPrepared(b *Beginning, r units.Roster) error {
	meetings, err := be.plannedMeetings()
	if err != nil {
		return err
	}
	listed := map[string]bool{}
	for _, row := range r.Rows {
		listed[name.Fold(row.Unit)] = true
	}
	var fit []string
	var id string
	for _, o := range meetings {
		shared := 0
		for _, member := range o.MemberNames {
			if listed[member] {
				shared++
			}
		}
		if shared > 0 && 2*shared >= len(o.MemberNames) {
			fit, id = append(fit, o.ID+" ("+name.Normalize(o.Title)+")"), o.ID
		}
	}
	if len(fit) == 1 {
		return be.named(b, id)
	}
	if len(fit) > 1 {
		return lang.Errorf(units.ErrInput, lang.Text{
			"Danh sách này là của nhiều hội nghị đang chuẩn bị: %s. Thêm --into và mã của một hội nghị, hoặc --into %s để lập hội nghị khác.",
			"This list is that of several meetings being prepared: %s. Add --into and the id of one, or --into %s to make another.",
		}, strings.Join(fit, ", "), AnotherMeeting)
	}
	return nil
}

// plannedMeetings returns the meetings that have not begun, oldest first. It
// leaves out meetings that cannot be read.
func (be Backend) plannedMeetings() ([]store.Overview, error) {
	if cached, ok := be.Source().(overviewer); ok {
		all, err := cached.Overviews()
		return slices.DeleteFunc(all, func(o store.Overview) bool { return o.State != meeting.Planned }), err
	}
	all, err := be.Summaries()
	if err != nil {
		return nil, err
	}
	var planned []store.Overview
	for _, s := range all {
		if s.State != meeting.Planned {
			continue
		}
		events, err := be.Events(s.ID)
		if err != nil {
			return nil, err
		}
		m, err := meeting.Fold(events)
		if err != nil {
			return nil, err
		}
		planned = append(planned, store.NewOverview(s.ID, m))
	}
	return planned, nil
}

// Record records it, in one transaction: nothing where the meeting has all of it.
func (be Backend) Record(b Beginning, now time.Time) error {
	if len(b.Bodies) == 0 {
		return nil
	}
	recorded := &meeting.Meeting{}
	if len(b.held) > 0 {
		recorded = b.m
	}
	steps, err := recorded.NextSteps(b.Bodies, now, meeting.SecretarySeat)
	if err != nil {
		return err
	}
	events := slices.Clone(b.held)
	for _, s := range steps {
		events = append(events, s.Event)
	}
	return be.Import(b.ID, events)
}
