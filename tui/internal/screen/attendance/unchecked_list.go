package attendance

import (
	"encoding/json"
	"slices"

	"thuky/meeting"
	"thuky/meeting/roster"
	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

// An UncheckedList is a list of members that a command imported without the number of voters. It keeps
// the rows, so that the secretary can check them against her number. Its JSON is stored under
// [ui.VotersDraftKey] until she has done so.
type UncheckedList struct {
	File   string         `json:"file"`
	Header int            `json:"header"` // see roster.Roster.Header
	Names  int            `json:"names"`  // the position of the column of members
	Rows   []UncheckedRow `json:"rows"`
}

// An UncheckedRow is a line of an [UncheckedList].
type UncheckedRow struct {
	Line       int        `json:"line"`
	Cells      []string   `json:"cells"`
	Numbers    []int      `json:"numbers,omitempty"` // see roster.Line.Numbers
	Member     meeting.ID `json:"member,omitempty"`  // empty if the line was not imported
	IsDoubtful bool       `json:"doubtful,omitempty"`
}

// maxUncheckedBytes is the size of the largest list whose rows are kept. It is well below the limit of a draft.
// The check of a larger list shows only the names of the members.
const maxUncheckedBytes = 2 << 20

// UncheckedListDraft returns the draft of the [UncheckedList] for plan, which imports the named file into m.
// It returns nil if m holds no votes, or if plan adds no member. It omits the file's hidden columns.
func UncheckedListDraft(m *meeting.Meeting, plan roster.Plan, file string) []byte {
	if !HoldsVotes(m) || plan.Count(roster.New) == 0 {
		return nil
	}

	r, members, doubts := plan.Roster, map[int]meeting.ID{}, VotersToCheck(m, plan)
	for _, e := range plan.Entries {
		members[e.Line] = e.Member()
	}

	list := UncheckedList{File: file, Header: r.Header}
	if at := slices.IndexFunc(r.Columns, func(c roster.Column) bool { return c.Field == roster.Unit }); at >= 0 {
		list.Names = r.Columns[at].At
	}
	for _, l := range r.VisibleLines() {
		_, isDoubtful := slices.BinarySearch(doubts, l.Number)
		list.Rows = append(list.Rows, UncheckedRow{l.Number, l.Cells, l.Numbers, members[l.Number], isDoubtful})
	}

	draft, _ := json.Marshal(list) // strings and numbers cannot fail
	if len(draft) > maxUncheckedBytes {
		draft, _ = json.Marshal(UncheckedList{File: file})
	}
	return draft
}

// AwaitsVoters reports whether the secretary has yet to check an [UncheckedList].
func AwaitsVoters(c *ui.Context) bool {
	return c.Draft != nil && c.Draft(ui.VotersDraftKey) != "" && len(c.Meeting.Units) > 0
}

// CheckVoters is a request to ask how many have a vote, above the rows of the [UncheckedList].
type CheckVoters struct {
	Then request.Request // follows an answer that changes nothing; may be nil
	Back request.Request // follows any other answer, or cancelling; may be nil
}

// IsRequest implements [request.Request].
func (CheckVoters) IsRequest() {}

// CheckVotersFirst returns a [CheckVoters] request if r depends on the voters of an [UncheckedList], and
// otherwise nil. back, which may be nil, follows unless r is recorded.
func CheckVotersFirst(c *ui.Context, r ui.Record, back request.Request) request.Request {
	isAtConsole := c.Meeting != nil && !c.IsPast && c.Device == ""
	if !isAtConsole || r.Automatic || !AwaitsVoters(c) {
		return nil
	}

	dependsOnVoters := func(b meeting.Body) bool {
		if _, isBegun := b.(meeting.ItemBegun); isBegun { // a page opens while the secretary types
			return c.Meeting.Phase() == meeting.Planned && !c.Meeting.HasOpenAgenda()
		}
		return questions.ReadsAttendance(c, b)
	}
	if !slices.ContainsFunc(r.Bodies, dependsOnVoters) {
		return nil
	}
	return CheckVoters{Then: r, Back: back}
}
