package command

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// A witness runs a random meeting from the keyboard, and keeps its own notes of
// the intended names, numbers and times. The notes do not depend on the
// program's results, so the documents can be checked against them.
type witness struct {
	*story.Story
	random *rand.Rand
	useF4  bool // use F4 whenever it offers the intended step

	members    []*member
	motions    []motion
	nominees   []nominee
	candidates []string   // in the order of the ballot paper
	papers     [][]string // the names marked on each ballot paper
	lotWinners []string   // the winners of a tie that was settled by lot
}

// A member is the witness's note of one member's attendance. came and left say
// when, and absent is the status of an absent member. Each may be empty.
type member struct{ name, came, left, absent string }

// A motion is the witness's note of one motion.
type motion struct {
	text, mover string
	hands       string // the count, as findSubmatches should find it in the minutes
	carried     bool
}

// A nominee is the witness's note of one nomination. withdrew is the reason for
// withdrawing, or empty.
type nominee struct{ name, by, withdrew string }

// The minutes, resolutions, tellers' report and JSON export must have exactly
// the names and numbers in the witness's notes.
func TestDocuments_MatchRandomMeetings(t *testing.T) {
	for seed := range int(story.Repeats(12, 600)) {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			w := &witness{
				Story:  story.Open(t, story.Created(5+seed%5)),
				random: rand.New(rand.NewPCG(uint64(seed), 0)),
				useF4:  seed%2 == 1,
			}
			if seed%4 == 2 {
				w.writeUpLater()
			}
			w.takeAttendance()
			w.voteOnMotion()
			w.admitLatecomer()
			w.performStep("Bắt đầu mục 4: Bỏ phiếu", story.Show(ui.AgendaScreen), "home", "down", "down", "down",
				"enter")
			w.nominateCandidates()
			w.holdElection()
			w.recordDeparture()
			w.voteOnMotion()
			w.Press("f8", "enter")
			if w.M().IsEnteredAfterMeeting() { // the first Enter ticked no further items
				w.Press("enter")
			}
			w.skipTimeQuestion()
			w.checkDocuments()
		})
	}
}

// performStep presses keys or, if w.useF4 is set, presses F4 once it offers
// label. Steps that F4 offers earlier are carried out or cancelled with Esc.
func (w *witness) performStep(label string, keys ...string) {
	w.T.Helper()
	if !w.useF4 {
		w.Press(keys...)
		return
	}
	for range 9 {
		if strings.Contains(w.NextStepLine(), "F4  "+label+" ") {
			w.Press("f4")
			return
		}
		if w.Press("f4").App.Controls().CanSkip() {
			w.Skip()
		} else {
			w.Press("esc")
		}
	}
	w.T.Fatalf("F4 never offers %q\n%s", label, w.Screen())
}

// writeUpLater makes the meeting one that is entered three days after it was
// held.
func (w *witness) writeUpLater() {
	w.WaitMinutes(3 * 24 * 60)
	w.Press("f2", "ghi lai hoi nghi", "enter")
	w.Assert(w.M().IsEnteredAfterMeeting(), "the meeting is not written up")
}

// skipTimeQuestion leaves the time unknown when a write-up asks for it.
func (w *witness) skipTimeQuestion() {
	if w.M().IsEnteredAfterMeeting() {
		w.Press("enter")
	}
}

// itemClause returns the words with which the minutes name the item of an arrival or departure. They have the
// item's name in place of its number, which may still change. A write-up has none.
func (w *witness) itemClause() string {
	m := w.M()
	if m.IsEnteredAfterMeeting() {
		return ""
	}
	return ", trong mục " + m.RunningItem().Name
}

// noteTime returns the words with which the minutes should say when the last
// event happened. In a write-up, it either gives the time or returns untimed.
func (w *witness) noteTime(untimed string) string {
	at := w.Now() // typing the time advances the clock
	if w.M().IsEnteredAfterMeeting() {
		if w.random.IntN(2) == 0 {
			return untimed
		}
		w.Press("ctrl+t", "enter")
		w.Fill(at.Format("15:04"))
	}
	return at.Format("lúc 15 giờ 04")
}

// formatCount formats n as Vietnamese documents do: with at least two digits,
// except for zero.
func formatCount(n int) string {
	if n == 0 {
		return "0"
	}
	return fmt.Sprintf("%02d", n)
}

// presentMembers returns the members who can vote now.
func (w *witness) presentMembers() (present []*member) {
	for _, m := range w.members {
		if m.absent == "" && m.left == "" {
			present = append(present, m)
		}
	}
	return present
}

func (w *witness) randomPresentMember() string {
	present := w.presentMembers()
	return present[w.random.IntN(len(present))].name
}

// selectAttendanceRow opens the attendance screen and moves the cursor to row.
func (w *witness) selectAttendanceRow(row int) {
	w.Show(ui.AttendanceScreen).Press("home")
	for range row {
		w.Press("down")
	}
}

// takeAttendance marks the members present or excused. It excuses at most a
// third, to keep a quorum. With F4, all are present.
func (w *witness) takeAttendance() {
	if w.useF4 {
		for _, u := range w.M().Units {
			w.members = append(w.members, &member{name: u.Name})
		}
		w.performStep("Bắt đầu mục 1: Ổn định tổ chức, điểm danh")
		w.performStep(fmt.Sprintf("Cả %d đơn vị có mặt", len(w.members)))
		return
	}
	for i, u := range w.M().Units {
		m := &member{name: u.Name}
		w.members = append(w.members, m)
		w.selectAttendanceRow(i)
		if w.random.IntN(4) == 0 && (len(w.members)-len(w.presentMembers())+1)*3 <= len(w.M().Units) {
			w.Press("enter", "down", "down", "enter")
			m.absent = "Vắng có lý do"
			continue
		}
		w.Press("space")
	}
	w.Show(ui.AgendaScreen).Press("home", "enter")
	w.skipTimeQuestion()
}

// admitLatecomer may mark one random absent member as present.
func (w *witness) admitLatecomer() {
	w.WaitMinutes(10 + w.random.IntN(10))
	for i, m := range w.members {
		if m.absent != "" && w.random.IntN(2) == 0 {
			w.selectAttendanceRow(i)
			w.Press("space")
			m.absent, m.came = "", w.noteTime("sau khi khai mạc")+w.itemClause()
			return
		}
	}
}

// recordDeparture may record that a random member leaves, if the quorum allows
// it.
func (w *witness) recordDeparture() {
	w.WaitMinutes(5)
	i := w.random.IntN(len(w.members))
	keepsQuorum := (len(w.presentMembers())-1)*3 >= len(w.members)*2
	if m := w.members[i]; m.absent == "" && keepsQuorum {
		w.selectAttendanceRow(i)
		w.Press("space", "enter")
		m.left = w.noteTime("giữa buổi") + w.itemClause()
	}
}

// voteOnMotion puts a random motion to a show of hands.
func (w *witness) voteOnMotion() {
	// Each motion differs from the others, or the resolutions would also name its item.
	computers := 100*len(w.motions) + 10 + w.random.IntN(80)
	m := motion{text: "Mua " + strconv.Itoa(computers) + " máy tính", mover: w.randomPresentMember()}
	voters := len(w.presentMembers())
	agree := w.random.IntN(voters + 1)
	against := w.random.IntN(voters - agree + 1)
	typed := fmt.Sprintf("%d %d %d", agree, against, voters-agree-against)
	m.hands = fmt.Sprintf("%s|không đồng ý: %s; không ý kiến: %s",
		formatCount(agree), formatCount(against), formatCount(voters-agree-against))
	switch w.random.IntN(4) {
	case 0: // the abstentions are not stated
		if agree+against < voters {
			m.hands = fmt.Sprintf("%s|không đồng ý: %s", formatCount(agree), formatCount(against))
		}
		typed = fmt.Sprintf("%d %d", agree, against)
	case 1: // only the votes against are counted
		agree = voters - against
		typed = fmt.Sprintf("* %d", against)
		m.hands = fmt.Sprintf("%s|không đồng ý: %s; không ý kiến: 0", formatCount(agree), formatCount(against))
	case 2: // only the votes in favour are counted
		typed = fmt.Sprintf("%d/%d", agree, voters)
		m.hands = fmt.Sprintf("%s|không đếm: %s", formatCount(agree), formatCount(voters-agree))
		if agree == voters {
			m.hands = formatCount(agree) + "|không đồng ý: 0; không ý kiến: 0"
		}
	}
	m.carried = agree*2 > voters
	w.Press("f5", m.text).Answer(text.MovedBy, m.mover)
	w.Press("ctrl+s")
	if w.useF4 {
		w.Press(typed, "f4", "enter")
	} else {
		w.CountHands(typed)
	}
	w.Press("esc", "esc")
	w.motions = append(w.motions, m)
}

func (w *witness) nominateCandidates() {
	w.performStep("Đề cử Cờ thi đua Ngành", story.Show(ui.NominationsScreen), "home", story.Sign("+"))
	for _, i := range w.random.Perm(len(w.members))[:3+w.random.IntN(3)] {
		n := nominee{name: w.members[i].name, by: w.randomPresentMember()}
		w.Press(n.name, "tab")
		w.Fill(n.by)
		w.nominees = append(w.nominees, n)
	}
	w.Press("esc", "home")
	for i := range w.nominees {
		n := &w.nominees[i]
		if i > 1 && w.random.IntN(3) == 0 {
			n.withdrew = "bận việc số " + strconv.Itoa(i)
			w.Sign("-")
			w.Fill(n.withdrew)
		} else {
			w.candidates = append(w.candidates, n.name)
		}
		w.Press("down")
	}
	if w.useF4 {
		w.Press("f4").Want("[ F4 Chốt danh sách ]")
		w.Press("f4")
	} else {
		w.Press("space")
	}
}

// holdElection enters a ballot paper with at most two marks for each member
// present. A tie for the last seat is settled by lot.
func (w *witness) holdElection() {
	w.performStep("Bỏ phiếu Cờ thi đua Ngành", story.Show(ui.VoteScreen), "enter")
	w.Answer(text.MethodLabel, text.Methods[meeting.SecretPapers][lang.Vietnamese])
	w.Answer(text.IssuedLabel, strconv.Itoa(len(w.presentMembers()))).Press("ctrl+s")
	for range w.presentMembers() {
		var marked []string
		marks := w.random.Perm(len(w.candidates))[:w.random.IntN(3)]
		for _, i := range marks {
			marked = append(marked, w.candidates[i])
			w.Press(strconv.Itoa(i + 1))
		}
		if len(marks) == 0 {
			w.Press("enter", "enter") // confirm that the ballot paper is blank
		} else {
			w.performStep("Ghi phiếu này", "enter")
		}
		w.papers = append(w.papers, marked)
	}
	w.performStep("Công bố kết quả: Cờ thi đua Ngành", "enter")
	w.Press("enter")
	won, tied := w.expectedResult()
	if len(tied) == 0 || 2*w.votesFor(tied[0]) < len(w.papers) { // a lot needs at least an even split
		w.Press("esc")
		return
	}
	w.Press("enter")
	for presses := 0; !strings.Contains(w.LineWith("▸"), "ốc thăm"); presses++ {
		w.Assert(presses < 10, "no lot is offered")
		w.Press("down")
	}
	w.Press("enter")
	for range 2 - len(won) {
		w.Press("right", "tab")
		w.lotWinners = append(w.lotWinners, tied[len(w.lotWinners)])
		for range w.lotWinners[1:] {
			w.Press("shift+tab", "right", "tab")
		}
	}
	w.Press("Lê Thị Chứng", "ctrl+s", "enter", "esc")
}

// votesFor returns the number of ballot papers on which name is marked.
func (w *witness) votesFor(name string) (n int) {
	for _, p := range w.papers {
		if slices.Contains(p, name) {
			n++
		}
	}
	return n
}

// expectedResult returns the winners of the two seats, who need the votes of more than half of all
// members, and the candidates who lead the others with equal votes, if the open seats are too few for them.
func (w *witness) expectedResult() (won, tied []string) {
	ranked := slices.Clone(w.candidates)
	slices.SortStableFunc(ranked, func(a, b string) int { return w.votesFor(b) - w.votesFor(a) })
	for _, n := range ranked {
		isAheadOfThird := len(ranked) <= 2 || w.votesFor(n) > w.votesFor(ranked[2])
		if isAheadOfThird && w.votesFor(n)*2 > len(w.members) {
			won = append(won, n)
		}
	}
	if len(won) == min(2, len(ranked)) {
		return won, nil
	}
	most := w.votesFor(ranked[len(won)])
	for _, n := range w.candidates {
		if w.votesFor(n) == most && most > 0 {
			tied = append(tied, n)
		}
	}
	if len(won)+len(tied) <= 2 {
		return won, nil
	}
	return won, tied
}

// findSubmatches returns one string for each match of pattern in text: its
// groups, joined by "|".
func findSubmatches(pattern, text string) []string {
	out := []string{}
	for _, m := range regexp.MustCompile("(?m)"+pattern).FindAllStringSubmatch(text, -1) {
		out = append(out, strings.Join(m[1:], "|"))
	}
	return out
}

// checkDocuments compares the meeting's documents with the witness's notes.
func (w *witness) checkDocuments() {
	m := w.M()
	minutes := export.Text(paper.Minutes(m))
	report := export.Text(paper.Counts(m)[0])
	resolutions := export.Text(paper.KindNamed("conclusions").Build(m)[0])
	wantSame := func(what string, got, want []string) {
		w.T.Helper()
		if !slices.Equal(got, want) {
			w.T.Errorf("%s: got\n\t%s\nwant\n\t%s", what, strings.Join(got, "\n\t"), strings.Join(want, "\n\t"))
		}
	}
	var attendance []string
	for _, x := range w.members {
		want, remark := "Có mặt", ""
		switch {
		case x.absent != "":
			want = x.absent
		case x.came != "" && x.left != "":
			remark = "Đến " + x.came + "; ra về " + x.left
		case x.came != "":
			remark = "Đến " + x.came
		case x.left != "":
			remark = "Ra về " + x.left
		}
		for _, heading := range findSubmatches(`^(\d+)\. (.+)$`, minutes) {
			number, item, _ := strings.Cut(heading, "|")
			remark = strings.ReplaceAll(remark, "mục "+item, "mục "+number)
		}
		attendance = append(attendance, x.name+"|"+want+"|"+remark)
	}
	wantSame("attendance",
		findSubmatches(`^\d+\t([^\t\n]+)\t[^\t\n]*\t([^\t\n]+)(?:\t([^\t\n]*))?$`, minutes), attendance)

	var hands, movers, carried []string
	for _, x := range w.motions {
		hands = append(hands, x.hands)
		movers = append(movers, x.mover)
		if x.carried {
			carried = append(carried, x.text)
		}
	}
	wantSame("hands", findSubmatches(`Đồng ý: (\d+); ([^.]+)\.`, minutes), hands)
	wantSame("movers", findSubmatches(`Người đề xuất: ([^.]+)\.`, minutes), movers)
	wantSame("carried", findSubmatches(`^\d+\. ([^.:“]+)\.$`, resolutions), carried)

	var listed []string
	for _, x := range w.nominees {
		want := x.name + " (đề cử: " + x.by + ")"
		if x.by == x.name {
			want = x.name + " (tự đăng ký)"
		}
		if x.withdrew != "" {
			want += ", xin rút (lý do: " + x.withdrew + ")"
		}
		listed = append(listed, want)
	}
	wantSame("nominations", findSubmatches(`^- (.* \((?:đề cử: .*|tự đăng ký)\).*)[;.]$`, minutes), listed)

	won, tied := w.expectedResult()
	var table, numbers []string
	for _, name := range w.candidates {
		want := "Không đạt"
		switch {
		case slices.Contains(won, name):
			want = "Đạt"
		case slices.Contains(w.lotWinners, name):
			want = "Được chọn, bốc thăm"
		case slices.Contains(tied, name) && w.lotWinners == nil:
			want = "Bằng phiếu"
		case slices.Contains(tied, name):
			want = "Không được chọn"
		case w.votesFor(name)*2 > len(w.members):
			want = "Đạt, ngoài số lượng"
		}
		votes := w.votesFor(name)
		marked := len(slices.DeleteFunc(slices.Clone(w.papers), func(p []string) bool { return len(p) == 0 }))
		table = append(table, fmt.Sprintf("%s|%d|%d|%d|%s", name, votes, marked-votes, len(w.papers)-marked, want))
		numbers = append(numbers, fmt.Sprintf("%s|%d", name, votes))
	}
	for _, text := range []string{minutes, report} {
		wantSame("votes", findSubmatches(`^\d+\t([^\t\n]+)\t(\d+)\t(\d+)\t(\d+)\t[^\t\n]+\t([^\t\n]+)$`, text), table)
	}
	winners := []string{}
	if all := append(won, w.lotWinners...); len(all) > 0 {
		winners = []string{fmt.Sprintf("%02d|%s", len(all), strings.Join(all, "; "))}
	}
	wantSame("winners",
		findSubmatches(`^\d+\. Đề nghị tặng Cờ thi đua Ngành cho (\d+) đơn vị: ([^.]+)\.`, resolutions), winners)

	var data struct {
		Units  []struct{ Name, Status string }
		Rounds []struct {
			Election meeting.ID `json:"title"`
			Count    struct {
				Verdict struct {
					Names []struct {
						Name  string
						Agree int
					}
				}
			}
		}
	}
	var raw bytes.Buffer
	if err := export.JSON(&raw, m); err != nil {
		w.T.Fatal(err)
	}
	if err := json.Unmarshal(raw.Bytes(), &data); err != nil {
		w.T.Fatal(err)
	}
	var counted []string
	for _, r := range data.Rounds {
		for _, n := range r.Count.Verdict.Names {
			if r.Election != "" {
				counted = append(counted, fmt.Sprintf("%s|%d", n.Name, n.Agree))
			}
		}
	}
	wantSame("data", counted, numbers)
}
