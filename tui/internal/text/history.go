package text

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Words of the history.
var (
	HistoryName  = lang.Text{"Nhật ký Hội nghị", "History"}
	HistoryOpen  = lang.Text{"nhật ký Hội nghị", "history"}
	HistoryAll   = lang.Text{"mọi việc", "everything"}
	HistoryCount = lang.Text{"%d trên %d", "%d of %d"}
	HistoryTaken = lang.Text{"đã hoàn tác", "taken back"}
	HistoryWhen  = lang.Text{"lúc %s", "at %s"}
	HistoryAt    = lang.Text{"xảy ra %s, ghi %s", "happened %s, recorded %s"}
	HistoryNext  = lang.Text{"Ctrl+Z sẽ hoàn tác", "Ctrl+Z would undo"}
	HistoryBy    = lang.Text{"người ghi: %s", "by the %s"}
	SeatOn       = lang.Text{"%s, máy %s", "%s, on %s"}
	Fingerprint  = lang.Text{"%d bản ghi, mã %s", "%d event(s), code %s"}
	EventNumber  = lang.Text{"Việc số %d", "Event no. %d"}
	EventCode    = lang.Text{"mã %s", "code %s"}
	UndoOf       = lang.Text{"hoàn tác: %s", "undo: %s"}
	RedoOf       = lang.Text{"làm lại: %s", "redo: %s"}
)

// Words of what an event says.
var (
	About        = lang.Text{"%s: %s", "%s: %s"}
	ToldPaper    = lang.Text{"%s %d", "%s %d"}
	ToldEnds     = lang.Text{"%s (kết thúc mục %s)", "%s (ends %s)"}
	ToldUnits    = lang.Text{"%d đơn vị (%s)", "%d members (%s)"}
	ToldNames    = lang.Text{"%d tên (%s)", "%d names (%s)"}
	ToldCriteria = lang.Text{"%d tiêu chí (%s)", "%d criteria (%s)"}
	ToldTasks    = lang.Text{"%d việc (%s)", "%d actions (%s)"}
	ToldPhrases  = lang.Text{"%d câu", "%d text(s)"}
	ToldSetup    = lang.Text{"%d đơn vị, %d mục, %d danh hiệu", "%d member(s), %d item(s), %d ballot(s)"}
	ToldPlain    = lang.Text{"%d đơn vị, %d mục", "%d member(s), %d item(s)"}
	ToldBefore   = lang.Text{"trước %s", "before %s"}
	ToldLast     = lang.Text{"ở cuối", "at the end"}
	ToldWas      = lang.Text{"Trước đó", "Before"}
	ToldNew      = lang.Text{"Mới", "New"}
	ToldCleared  = lang.Text{"(xóa ghi chép)", "(note cleared)"}
	ToldOf       = lang.Text{"%s (%s)", "%s (%s)"}
	ToldVotes    = lang.Text{
		"%s: %d đồng ý, %d không đồng ý, %d không ý kiến", "%s: %d in favour, %d against, %d abstained",
	}
	ToldAgree = lang.Text{"%s: %d đồng ý, không đếm %d", "%s: %d in favour, %d not counted"}
	ToldScore = lang.Text{"%s, %s (%s): %s", "%s, %s (%s): %s"}
	TaskDone  = lang.Text{"đã xong", "done"}
	TaskOpen  = lang.Text{"chưa xong", "not done"}
)

// Seats names who entered an event.
var Seats = map[string]lang.Text{
	meeting.SecretarySeat: {"thư ký", "secretary"},
	meeting.TellerSeat:    {"người kiểm lần hai", "second teller"},
	meeting.CountSeat:     {"người kiểm phiếu", "teller"},
	meeting.NotesSeat:     {"người ghi chép", "note-taker"},
	meeting.ObserverSeat:  {"người theo dõi", "observer"},
}

// EnteredBy names who entered an event and, where several machines write the record, on which.
func EnteredBy(l lang.Speaker, e meeting.Event) string {
	seat, machine := e.EnteredBy()
	who := l.T(Seats[seat])
	if machine == "" {
		return who
	}
	return l.T(SeatOn, who, machine)
}

// Answers names what a unit answers when it is called.
var Answers = map[tally.Mark]lang.Text{
	tally.Agree:    RollYes,
	tally.Disagree: RollNo,
	tally.None:     RollNone,
}

// MostHands is what the Chair has seen of hands that nobody counted, by whether it carries.
var MostHands = map[bool]lang.Text{
	true:  {"đa số giơ tay đồng ý", "most hands in favour"},
	false: {"đa số giơ tay không đồng ý", "most hands against"},
}

// Stages names by whom points were given.
var Stages = map[meeting.Stage]lang.Text{
	meeting.SelfScored:   {"tự chấm", "own"},
	meeting.CrossChecked: {"thẩm định", "verified"},
}

// stepGroups are the events by what they are about, as a person looks for them, and what each records. These words stand with
// those of the keys that record it.
var stepGroups = []struct {
	name  lang.Text
	steps map[string]lang.Text
}{
	{lang.Text{"nghị trình", "agenda"}, agendaSteps},
	{lang.Text{"điểm danh", "attendance"}, attendanceSteps},
	{lang.Text{"phát biểu", "speakers"}, speechSteps},
	{lang.Text{"đề cử", "nominations"}, nominationSteps},
	{lang.Text{"chấm điểm", "scores"}, scoreSteps},
	{lang.Text{"bỏ phiếu", "votes"}, voteSteps},
	{lang.Text{"quyết định", "resolutions"}, decisionSteps},
	{lang.Text{"việc khác", "other"}, meetingSteps},
}

// StepGroups names the groups of events.
func StepGroups() []lang.Text {
	out := make([]lang.Text, len(stepGroups))
	for i, g := range stepGroups {
		out[i] = g.name
	}
	return out
}

// StepGroup is the group that a kind of event belongs to, by its place in StepGroups; -1 for one unknown.
func StepGroup(kind string) int {
	for i, g := range stepGroups {
		if _, ok := g.steps[unversioned(kind)]; ok {
			return i
		}
	}
	return -1
}

// Step names what a body records.
func Step(l lang.Speaker, b meeting.Body) string {
	kind := meeting.ListedKind(b.Kind())
	if i := StepGroup(kind); i >= 0 {
		return l.T(stepGroups[i].steps[unversioned(kind)])
	}
	return kind
}

// unversioned is a kind of event as all its versions are called.
func unversioned(kind string) string {
	kind, _, _ = strings.Cut(kind, "/")
	return kind
}
