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
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
)

// A witness sits beside the secretary, sees which keys she presses, and notes on paper what she means: names, numbers and hours, nothing
// that the program says. After the meeting the papers are held against the notes.
type witness struct {
	*story.Story
	r    *rand.Rand
	next bool // the meeting is held by F4 wherever that offers what is meant

	members []*member
	motions []motion
	listed  []nominee
	ballot  []string // who stood, in the order of the papers
	papers  [][]string
	lot     []string // who won the lot, where one was drawn
}

type member struct{ name, came, left, absent string }

type motion struct {
	text, mover string
	hands       string // as they were counted
	carried     bool
}

type nominee struct{ name, by, withdrew string }

// Minutes, resolutions, tellers' report and data say what was meant, and no other name or number of these kinds.
func TestThePapersSayWhatWasMeant(t *testing.T) {
	meetings := 12
	if *story.Long {
		meetings = 600
	}
	for seed := range meetings {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			w := &witness{
				Story: story.On(t, story.Created(5+seed%5)),
				r:     rand.New(rand.NewPCG(uint64(seed), 0)),
				next:  seed%2 == 1,
			}
			w.arrive()
			w.put()
			w.late()
			w.step("Bắt đầu mục 4: Bỏ phiếu", "1", "home", "down", "down", "down", "enter")
			w.nominate()
			w.vote()
			w.leave()
			w.put()
			w.Press("f8", "enter")
			w.read()
		})
	}
}

// step does what she means by its keys, or by F4 once the line of that says just this; what it offers before is done, or left with Esc.
func (w *witness) step(means string, keys ...string) {
	w.T.Helper()
	if !w.next {
		w.Press(keys...)
		return
	}
	for range 9 {
		if strings.Contains(w.Next(), "F4  "+means+" ") {
			w.Press("f4")
			return
		}
		w.Press("f4", "esc")
	}
	w.T.Fatalf("F4 never offers %q\n%s", means, w.Screen())
}

// hour is as the minutes write it.
func (w *witness) hour() string { return w.Now().Format("15 giờ 04") }

// two digits are what Vietnamese papers write.
func two(n int) string {
	if n == 0 {
		return "0"
	}
	return fmt.Sprintf("%02d", n)
}

// there are who can vote now.
func (w *witness) there() (all []*member) {
	for _, m := range w.members {
		if m.absent == "" && m.left == "" {
			all = append(all, m)
		}
	}
	return all
}

func (w *witness) somebody() string {
	all := w.there()
	return all[w.r.IntN(len(all))].name
}

// to goes to a line of the attendance.
func (w *witness) to(at int) {
	w.Press("2", "home")
	for range at {
		w.Press("down")
	}
}

// arrive marks who is there, and at most a third as excused: there is a quorum. By F4 all are there.
func (w *witness) arrive() {
	if w.next {
		for _, u := range w.M().Units {
			w.members = append(w.members, &member{name: u.Name})
		}
		w.step("Bắt đầu mục 1: Ổn định tổ chức, điểm danh")
		w.step(fmt.Sprintf("Cả %d đơn vị có mặt", len(w.members)))
		return
	}
	for i, u := range w.M().Units {
		m := &member{name: u.Name}
		w.members = append(w.members, m)
		w.to(i)
		if w.r.IntN(4) == 0 && (len(w.members)-len(w.there())+1)*3 <= len(w.M().Units) {
			w.Press("enter", "down", "enter")
			m.absent = "Vắng có lý do"
			continue
		}
		w.Press("space")
	}
	w.Press("1", "home", "enter")
}

// late lets one of the absent in.
func (w *witness) late() {
	w.WaitMinutes(10 + w.r.IntN(10))
	for i, m := range w.members {
		if m.absent != "" && w.r.IntN(2) == 0 {
			w.to(i)
			w.Press("space")
			m.absent, m.came = "", w.hour()
			return
		}
	}
}

func (w *witness) leave() {
	w.WaitMinutes(5)
	i := w.r.IntN(len(w.members))
	if m := w.members[i]; m.absent == "" && (len(w.there())-1)*3 >= len(w.members)*2 { // there is still a quorum
		w.to(i)
		w.Press("space", "enter")
		m.left = w.hour()
	}
}

// put puts a motion to the hands.
func (w *witness) put() {
	m := motion{text: "Mua " + strconv.Itoa(10+w.r.IntN(80)) + " máy tính", mover: w.somebody()}
	voters := len(w.there())
	agree := w.r.IntN(voters + 1)
	against := w.r.IntN(voters - agree + 1)
	typed := fmt.Sprintf("%d %d %d", agree, against, voters-agree-against)
	m.hands = fmt.Sprintf("%s|không đồng ý: %s; không ý kiến: %s", two(agree), two(against), two(voters-agree-against))
	switch w.r.IntN(4) {
	case 0: // the third number follows
		typed = fmt.Sprintf("%d %d", agree, against)
	case 1: // only who was against is counted
		agree = voters - against
		typed, m.hands = fmt.Sprintf("* %d", against), fmt.Sprintf("%s|không đồng ý: %s; không ý kiến: 0", two(agree),
			two(against))
	case 2: // only who was in favour is
		if typed = strconv.Itoa(agree); agree < voters {
			m.hands = fmt.Sprintf("%s|không đếm: %s", two(agree), two(voters-agree))
		}
	}
	m.carried = agree*2 > voters
	w.Press("f5", m.text+" | "+m.mover, "ctrl+s")
	if w.next {
		w.Press(typed, "f4", "enter")
	} else {
		w.Hands(typed)
	}
	w.Press("esc", "esc")
	w.motions = append(w.motions, m)
}

func (w *witness) nominate() {
	w.step("Đề cử Cờ thi đua Ngành", "4", "home", "+")
	for _, i := range w.r.Perm(len(w.members))[:3+w.r.IntN(3)] {
		n := nominee{name: w.members[i].name, by: w.somebody()}
		w.Press(n.name, "enter")
		w.Fill(n.by)
		if w.listed = append(w.listed, n); !w.next {
			w.Press("+")
		}
	}
	w.Press("esc", "home")
	for i := range w.listed {
		if n := &w.listed[i]; i > 1 && w.r.IntN(3) == 0 {
			n.withdrew = "bận việc số " + strconv.Itoa(i)
			w.Press("-")
			w.Fill(n.withdrew)
		} else {
			w.ballot = append(w.ballot, n.name)
		}
		w.Press("down")
	}
	w.step(fmt.Sprintf("Chốt danh sách Cờ thi đua Ngành: %d", len(w.ballot)), "space")
}

// vote counts a paper for each who is there, two names at most on it. A tie for the last place is settled by lot.
func (w *witness) vote() {
	w.step("Bỏ phiếu Cờ thi đua Ngành", "5", "enter", "0", "ctrl+s")
	w.step("Phát phiếu: Cờ thi đua Ngành", "enter")
	w.Fill(strconv.Itoa(len(w.there())))
	for range w.there() {
		var marked []string
		marks := w.r.Perm(len(w.ballot))[:w.r.IntN(3)]
		for _, i := range marks {
			marked = append(marked, w.ballot[i])
			w.Press(strconv.Itoa(i + 1))
		}
		if len(marks) == 0 {
			w.Press("enter", "enter") // it is blank indeed
		} else {
			w.step("Kiểm phiếu: Cờ thi đua Ngành", "enter")
		}
		w.papers = append(w.papers, marked)
	}
	w.step("Công bố kết quả: Cờ thi đua Ngành", "enter", "enter")
	w.Press("enter")
	won, tied := w.elected()
	if len(tied) == 0 {
		w.Press("esc")
		return
	}
	w.Press("enter")
	for !strings.Contains(w.Line("▸"), "ốc thăm") {
		w.Press("down")
	}
	w.Press("enter")
	for range 2 - len(won) {
		w.Press("right", "tab")
		w.lot = append(w.lot, tied[len(w.lot)])
		for range w.lot[1:] {
			w.Press("shift+tab", "right", "tab")
		}
	}
	w.Press("bằng phiếu", "tab", "Lê Thị Chứng", "ctrl+s", "enter", "esc")
}

// votes is how many papers have a name.
func (w *witness) votes(name string) (n int) {
	for _, p := range w.papers {
		if slices.Contains(p, name) {
			n++
		}
	}
	return n
}

// elected are those of more than half of all members, for two places, and who tie for the last of them.
func (w *witness) elected() (won, tied []string) {
	ranked := slices.Clone(w.ballot)
	slices.SortStableFunc(ranked, func(a, b string) int { return w.votes(b) - w.votes(a) })
	ranked = slices.DeleteFunc(ranked, func(n string) bool { return w.votes(n)*2 <= len(w.members) })
	if len(ranked) <= 2 {
		return ranked, nil
	}
	last := w.votes(ranked[1])
	if w.votes(ranked[2]) < last {
		return ranked[:2], nil
	}
	for _, n := range ranked {
		if w.votes(n) > last {
			won = append(won, n)
		}
	}
	for _, n := range w.ballot {
		if w.votes(n) == last {
			tied = append(tied, n)
		}
	}
	return won, tied
}

// found are the first groups of all matches.
func found(pattern, text string) []string {
	out := []string{}
	for _, m := range regexp.MustCompile("(?m)"+pattern).FindAllStringSubmatch(text, -1) {
		out = append(out, strings.Join(m[1:], "|"))
	}
	return out
}

func (w *witness) read() {
	m := w.M()
	minutes := export.Text(paper.Minutes(m))
	report := export.Text(paper.Counts(m)[0])
	resolutions := export.Text(paper.Conclusions(m)[0])
	same := func(what string, got, want []string) {
		w.T.Helper()
		if !slices.Equal(got, want) {
			w.T.Errorf("%s: on paper\n\t%s\nbut it was\n\t%s", what, strings.Join(got, "\n\t"),
				strings.Join(want, "\n\t"))
		}
	}
	var who []string
	for _, x := range w.members {
		said, remark := "Có mặt", ""
		switch {
		case x.absent != "":
			said = x.absent
		case x.came != "" && x.left != "":
			remark = "Đến lúc " + x.came + "; ra về lúc " + x.left
		case x.came != "":
			remark = "Đến lúc " + x.came
		case x.left != "":
			remark = "Ra về lúc " + x.left
		}
		who = append(who, x.name+"|"+said+"|"+remark)
	}
	same("attendance", found(`^\d+\t([^\t\n]+)\t[^\t\n]*\t([^\t\n]+)(?:\t([^\t\n]*))?$`, minutes), who)

	var put, movers, carried []string
	for _, x := range w.motions {
		put = append(put, x.hands)
		movers = append(movers, x.mover)
		if x.carried {
			carried = append(carried, x.text)
		}
	}
	same("hands", found(`Đồng ý: (\d+); ([^.]+)\.`, minutes), put)
	same("movers", found(`Người đề xuất: ([^.]+)\.`, minutes), movers)
	same("carried", found(`^\d+\. Thông qua: ([^.]+)\.$`, resolutions), carried)

	var listed []string
	for _, x := range w.listed {
		said := x.name + " (" + x.by + " đề cử)"
		if x.by == x.name {
			said = x.name + " (tự đăng ký)"
		}
		if x.withdrew != "" {
			said += ", xin rút (lý do: " + x.withdrew + ")"
		}
		listed = append(listed, said)
	}
	same("nominations", found(`^- (.* \(.*(?:đề cử|tự đăng ký)\).*)[;.]$`, minutes), listed)

	won, tied := w.elected()
	var table, numbers []string
	for _, name := range w.ballot {
		said := "Không đạt"
		switch {
		case slices.Contains(won, name):
			said = "Đạt"
		case slices.Contains(w.lot, name):
			said = "Được chọn, bốc thăm"
		case slices.Contains(tied, name):
			said = "Không được chọn"
		case w.votes(name)*2 > len(w.members):
			said = "Đạt, ngoài số lượng"
		}
		table = append(table, fmt.Sprintf("%s|%d|0|%d|%s", name, w.votes(name), len(w.papers)-w.votes(name), said))
		numbers = append(numbers, fmt.Sprintf("%s|%d", name, w.votes(name)))
	}
	for _, text := range []string{minutes, report} {
		same("votes", found(`^\d+\t([^\t\n]+)\t(\d+)\t(\d+)\t(\d+)\t[^\t\n]+\t([^\t\n]+)$`, text), table)
	}
	winners := []string{}
	if all := append(won, w.lot...); len(all) > 0 {
		winners = []string{fmt.Sprintf("%02d|%s", len(all), strings.Join(all, "; "))}
	}
	same("winners", found(`^\d+\. Đề nghị tặng Cờ thi đua Ngành cho (\d+) đơn vị: ([^.]+)\.`, resolutions), winners)

	var data struct {
		Units  []struct{ Name, Status string }
		Rounds []struct {
			Title meeting.ID
			Count struct {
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
			if r.Title != "" {
				counted = append(counted, fmt.Sprintf("%s|%d", n.Name, n.Agree))
			}
		}
	}
	same("data", counted, numbers)
}
