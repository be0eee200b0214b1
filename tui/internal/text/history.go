package text

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Texts of the history dialog.
var (
	HistoryName = lang.Text{"Nhật ký Hội nghị", "History"}
	HistoryOpen = &Command{
		Label:    lang.Text{"nhật ký Hội nghị", "history"},
		Synonyms: lang.Text{"lịch sử, thao tác, đã ghi", "log, audit trail, changes, events, what did I change"},
	}
	HistoryAll       = lang.Text{"mọi việc", "everything"}
	HistoryUndone    = lang.Text{"đã hoàn tác", "undone"}
	HistoryWhen      = lang.Text{"lúc %s", "on %s"}
	HistoryAt        = lang.Text{"xảy ra %s, ghi %s", "happened %s, recorded %s"}
	HistoryNext      = lang.Text{"Ctrl+Z sẽ hoàn tác", "Ctrl+Z undoes this"}
	HistoryBy        = lang.Text{"người ghi: %s", "entered by: %s"}
	RoleOnMachine    = lang.Text{"%s, máy %s", "%s, on %s"}
	EventNumber      = lang.Text{"Bản ghi số %d", "Event %d"}
	EventFingerprint = lang.Text{"mã %s", "fingerprint %s"}
	UndoOf           = &Command{Label: lang.Text{"hoàn tác %s", "undo %s"}}
	RedoOf           = &Command{Label: lang.Text{"làm lại %s", "redo %s"}}
	// QuotedEvent sets the name of an event apart from the verb before it.
	QuotedEvent = lang.Text{"%s", "“%s”"}

	HistoryAnswers = lang.Text{"%d câu trả lời", "%d answers"}
)

// Texts that describe the details of an event.
var (
	About          = lang.Text{"%s: %s", "%s: %s"}
	DetailPaper    = lang.Text{"%s %d", "%s %d"}
	DetailEnds     = lang.Text{"%s (kết thúc mục %s)", "%s (ends %s)"}
	DetailMembers  = lang.Text{"%d đơn vị (%s)", "%d member(s) (%s)"}
	DetailNames    = lang.Text{"%d tên (%s)", "%d name(s) (%s)"}
	DetailCriteria = lang.Text{"%d tiêu chí (%s)", "%d criteria (%s)"}
	DetailActions  = lang.Text{"%d nhiệm vụ (%s)", "%d action(s) (%s)"}
	DetailPhrases  = lang.Text{"%d câu", "%d phrase(s)"}
	DetailSetup    = lang.Text{"%d đơn vị, %d mục, %d danh hiệu", "%d member(s), %d item(s), %d election(s)"}
	DetailPlain    = lang.Text{"%d đơn vị, %d mục", "%d member(s), %d item(s)"}
	DetailBefore   = lang.Text{"trước %s", "before %s"}
	DetailLast     = lang.Text{"ở cuối", "at the end"}
	DetailPrevious = lang.Text{"Trước đó", "Before"}
	DetailNew      = lang.Text{"Mới", "New"}
	DetailCleared  = lang.Text{"(xóa ghi chép)", "(note cleared)"}
	DetailOf       = lang.Text{"%s (%s)", "%s (%s)"}

	DetailMotionAgree = lang.Text{
		"%d đồng ý, không đếm %d", "%d in favour, %d not counted",
	}
	DetailAgree   = lang.Text{"%s: %d đồng ý, không đếm %d", "%s: %d in favour, %d not counted"}
	DetailScore   = lang.Text{"%s, %s (%s): %s", "%s, %s (%s): %s"}
	ActionDone    = lang.Text{"đã xong", "done"}
	ActionNotDone = lang.Text{"chưa xong", "open"}
)

// DeviceRoles names the role of each device that can enter events.
var DeviceRoles = map[string]lang.Text{
	meeting.SecretarySeat: {"thư ký", "secretary"},
	meeting.TellerSeat:    {"người kiểm lần hai", "second teller"},
	meeting.CountSeat:     {"người kiểm phiếu", "teller"},
	meeting.NotesSeat:     {"người ghi chép", "note-taker"},
	meeting.ObserverSeat:  {"người theo dõi", "observer"},
}

// EnteredBy returns the role of the person who entered e. If several machines
// write the record, it also names the machine.
func EnteredBy(l lang.Speaker, e meeting.Event) string {
	seat, machine := e.EnteredBy()
	who := l.T(DeviceRoles[seat])
	if machine == "" {
		return who
	}
	return l.T(RoleOnMachine, who, machine)
}

// Answers names a member's possible answers in a roll-call vote.
var Answers = map[tally.Mark]lang.Text{
	tally.Agree:    RollYes.Label,
	tally.Disagree: RollNo.Label,
	tally.None:     RollNone.Label,
}

// MostHands holds the wording for a show of hands that the chair judged without
// counting. The key is whether the motion was carried.
var MostHands = map[bool]lang.Text{
	true:  {"đa số đồng ý", "most in favour"},
	false: {"đa số không đồng ý", "most against"},
}

// Stages names the stages of scoring: a member's own scores and the verified
// ones.
var Stages = map[meeting.Stage]lang.Text{
	meeting.SelfScored:   {"tự chấm", "self-assessed"},
	meeting.CrossChecked: {"thẩm định", "verified"},
}

// EventTopics groups the event types by topic, for browsing the history, and
// holds their names. Each map of names is declared next to the texts of the
// actions that record those events.
var EventTopics = []struct {
	name  lang.Text
	Names map[string]lang.Text
}{
	{lang.Text{"chương trình", "agenda"}, agendaEventNames},
	{lang.Text{"điểm danh", "attendance"}, attendanceEventNames},
	{lang.Text{"phát biểu", "speakers"}, speechEventNames},
	{lang.Text{"đề cử", "nominations"}, nominationEventNames},
	{lang.Text{"chấm điểm", "scores"}, scoreEventNames},
	{lang.Text{"bỏ phiếu", "votes"}, voteEventNames},
	{lang.Text{"quyết định", "decisions"}, decisionEventNames},
	{lang.Text{"việc khác", "other"}, meetingEventNames},
}

// EventGroups returns the names of the groups of event types.
func EventGroups() []lang.Text {
	out := make([]lang.Text, len(EventTopics))
	for i, g := range EventTopics {
		out[i] = g.name
	}
	return out
}

// EventGroupIndex returns the index in EventGroups of the group that contains
// the event type kind, or -1 if the type is unknown.
func EventGroupIndex(kind string) int {
	for i, g := range EventTopics {
		if _, ok := g.Names[WithoutVersion(kind)]; ok {
			return i
		}
	}
	return -1
}

// EventName returns the display name of the event with payload b. For an
// unknown type it returns the stored type name.
func EventName(l lang.Speaker, b meeting.Body) string {
	kind := meeting.ListedKind(b.Kind())
	if i := EventGroupIndex(kind); i >= 0 {
		return l.T(EventTopics[i].Names[WithoutVersion(kind)])
	}
	return kind
}

// WithoutVersion returns the event type kind without its version suffix, such
// as "/2".
func WithoutVersion(kind string) string {
	kind, _, _ = strings.Cut(kind, "/")
	return kind
}

// Texts that describe an edit of the minutes or of the outline.
var (
	EditTyped        = lang.Text{"ghi nội dung", "text typed"}
	EditDeleted      = lang.Text{"xóa nội dung", "text deleted"}
	EditOmitted      = lang.Text{"không in", "left out"}
	EditReworded     = lang.Text{"viết lại", "reworded"}
	EditReverted     = lang.Text{"in theo hồ sơ", "printed as recorded"}
	EditMoved        = lang.Text{"đổi thứ tự", "order changed"}
	EditRemoved      = lang.Text{"Đã xóa", "Removed"}
	DetailItems      = lang.Text{"%d mục (%s)", "%d item(s) (%s)"}
	DetailNumbered   = lang.Text{"bật đánh số", "numbering on"}
	DetailUnnumbered = lang.Text{"tắt đánh số", "numbering off"}
)

// EditedSections names the sections of the minutes other than agenda items.
var EditedSections = map[meeting.SectionID]lang.Text{
	meeting.HeadSection:        {"phần đầu", "the opening details"},
	meeting.OtherSection:       {"nội dung ngoài chương trình", "outside the agenda"},
	meeting.ConclusionsSection: {"kết luận", "the conclusions"},
	meeting.DecisionsSection:   {"các quyết định", "the decisions"},
	meeting.EndSection:         {"phần cuối", "the closing details"},
	meeting.AnnexSection:       {"phụ lục", "the annexes"},
}

// Texts for restoring an earlier version of a text.
var (
	KeyRestore    = lang.Text{"xem, khôi phục", "read or restore"}
	RestoreWhich  = lang.Text{"Khôi phục đoạn nào?", "Which text do you want to restore?"}
	RestoreTitle  = lang.Text{"Khôi phục bản này?", "Restore this version?"}
	RestoreYes    = lang.Text{"khôi phục", "restore"}
	RestoreEffect = lang.Text{
		"Bản dưới đây sẽ thay cho lời văn hiện nay của đoạn này. Lời văn hiện nay vẫn còn trong nhật ký.",
		"The version below replaces the current wording of this passage, which stays in the history.",
	}
	Restored = lang.Text{"Đã khôi phục đoạn ấy trong biên bản.", "The text has been restored in the minutes."}
)
