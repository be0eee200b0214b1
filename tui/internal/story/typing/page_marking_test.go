package typing_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// wantPageFacts fails the test unless the saved page has these decisions and actions, in any
// order. An action has its owner, its due date without the year, and "done" if it is.
func wantPageFacts(s *story.Story, want ...string) {
	s.T.Helper()
	var got []string
	m := savedPage(s)
	for _, d := range m.Decisions {
		got = append(got, d.Text)
	}
	for _, a := range m.Actions {
		action := a.Text + "|" + a.Owner + "|" + strings.TrimPrefix(strings.TrimLeft(a.Due, "0123456789"), "-")
		if a.Done {
			action += "|done"
		}
		got = append(got, action)
	}
	slices.Sort(got)
	slices.Sort(want)
	s.Assert(slices.Equal(got, want), "the facts are\n%q, want\n%q", got, want)
}

func wantParagraphs(s *story.Story, lines ...string) {
	s.T.Helper()
	printed := printedPage(s)
	s.Assert(strings.Contains(printed, "\n"+strings.Join(lines, "\n")+"\n"), "the page is\n%s", printed)
}

func doubleClick(s *story.Story, label string) {
	s.T.Helper()
	at := storytest.PointerAt(s, label)
	clickBefore(s, label)
	s.Send(tea.MouseClickMsg(at))
	s.Send(tea.MouseReleaseMsg(at))
}

func TestMark_SentenceBecomesParagraphAndIsUndone(t *testing.T) {
	t.Parallel()
	const sentence = "Dev will ring Mr. Tiler."
	for key, fact := range map[string]string{"ctrl+k": sentence, "ctrl+d": sentence + "|Dev Stone|"} {
		s := pastePage(t, "# Roof", "It leaks. "+sentence+" He is cheap.")
		doubleClick(s, "ring")
		s.Want("Ctrl+K decision", "Ctrl+D action")
		wantPageFacts(s.Press(key), fact)
		wantParagraphs(s, "It leaks.", sentence, "He is cheap.")
		wantPageFacts(s.Press("ctrl+z"))
		wantParagraphs(s, "It leaks. "+sentence+" He is cheap.")
	}
}

func TestMark_EachSelectedParagraph(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof")
	s.Paste("- Dev to ring\n// he forgets\n- Cleo to pay\n")
	s.Press("shift+up", "shift+up", "shift+up", "ctrl+d")
	wantPageFacts(s, "Dev to ring|Dev Stone|", "Cleo to pay|Cleo Marsh|")
}

func TestMark_ItemFromRightClickMenu(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Roof", "It leaks.", "Lawn - It is long.", "We wait.")
	at := storytest.PointerAt(s, "Lawn")
	at.Button = tea.MouseRight
	s.Send(tea.MouseClickMsg(at))
	s.Want("Paste", "Make this a decision", "Make this an action", "Make this line an item")
	s.Press("item", "enter")
	wantItems(s, "Roof: It leaks.", "Lawn: It is long. We wait.")
	wantItems(s.Press("ctrl+z"), "Roof: It leaks. Lawn - It is long. We wait.")
}

func TestMark_ItemWhileTyping(t *testing.T) {
	t.Parallel()
	s := pastePage(t).Press("1. Apologies: Eve Holt", "ctrl+n", "enter", "2. Roof", "ctrl+n", "ctrl+n", "It leaks.")
	wantParagraphs(s, "1. Apologies", "Apologies: Eve Holt", "2. Roof", "It leaks.")
	s.Assert(len(savedPage(s).Units) == 5, "the apologies are not recorded")
}

func TestLabel_AfterSentenceStartsParagraph(t *testing.T) {
	t.Parallel()
	const line = "It leaks. Action: Boris to ring by 6 March."
	s := typePage(t, "Present: Alma Reed, Boris Quill. Apologies: Cleo Marsh", "# Hall", line, "")
	wantPageFacts(s, "Boris to ring by 6 March.|Boris Quill|03-06")
	wantParagraphs(s, "Present: Alma Reed, Boris Quill.", "Apologies: Cleo Marsh")
	s.Assert(len(savedPage(s).Units) == 3, "the apologies are not recorded")
	wantPageFacts(s.Press("ctrl+z"))
	wantParagraphs(s, line)
	s.Press("ctrl+y", "up", "end", " Agreed: to pay.", "enter")
	wantPageFacts(s, "Boris to ring by 6 March.|Boris Quill|03-06", "to pay.")
}

func TestFact_IncludesItsList(t *testing.T) {
	t.Parallel()
	const action = "Boris to buy:\n- two brooms\n- a bucket|Boris Quill|"
	s := typePage(t, "Present: Alma Reed, Boris Quill", "# Garden", "Resolved: to:", "a) sell the mower", "dig", "",
		"Action: Boris to buy:", "- two brooms", "// cheap ones", "a bucket", "", "It rained.")
	wantPageFacts(s, "to:\na) sell the mower\nb) dig", action)
	s.Assert(!strings.Contains(s.LineWith("mower"), "decision"), "a clause is tagged as another decision")
	m := savedPage(s)
	wantNeverRecorded(s, m, "cheap")
	next, err := fixture.NextMeeting(m, s.Backend.NewID)
	s.Assert(err == nil && strings.Contains(fmt.Sprint(next), "bucket"), "the next meeting lacks the list: %v", err)
	s.Assert(strings.Contains(fmt.Sprint(paper.KindNamed("follow-ups").Build(m)), "bucket"),
		"the action list lacks the list")
	s.Assert(strings.Contains(fmt.Sprint(paper.KindNamed("conclusions").Build(m)), "mower"),
		"the conclusions lack the list")

	goToText(s, "dig")
	s.Press("end", "enter", "sow", "ctrl+up")
	wantPageFacts(s, "to:\na) sell the mower\nc) sow\nb) dig", action)
	goToText(s, "Resolved")
	wantPageFacts(s.Press("end", "ctrl+u"), action)
	wantParagraphs(s, "a) sell the mower", "c) sow", "b) dig")
}

func TestMark_TableWithChosenColumns(t *testing.T) {
	t.Parallel()
	const table = "| Mend the gate | Dev | £30 |\n| Mow | the warden | |"
	s := pastePage(t, "# Jobs", table).Press("up", "ctrl+d", "tab", "right", "ctrl+s")
	s.Want("chosen twice")
	s.Press("right", "ctrl+s")
	wantPageFacts(s, "Mend the gate – £30|Dev Stone|", "Mow|the warden|")
	wantPageFacts(s.Press("ctrl+z"))
	wantParagraphs(s, table)
}

func TestMark_TableOfActionsIsOffered(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "Actions:", "| Job | Who |", "|---|---|", "| Mow | Dev |")
	s.Want("press Ctrl+D in the table")
	wantPageFacts(s.Press("up", "ctrl+d", "f4"), "Mow|Dev Stone|")
}

func TestMark_TableDetailsStayOnlyInTheLine(t *testing.T) {
	t.Parallel()
	const dig = "Dig (owner: Dev; due: 6 March if dry)|Dev Stone|03-06"
	s := pastePage(t, "# Jobs", "| Job | Who | When |", "| Dig | Dev | 6 March if dry |", "| Mow | Dev | by 6 March |")
	wantPageFacts(s.Press("up", "ctrl+d", "f4"), dig, "Mow|Dev Stone|03-06")
	wantParagraphs(s, "Action: Mow (owner: Dev; due: by 6 March)")
	clickBefore(s, "6 March)")
	wantPageFacts(s.Press("1"), dig, "Mow|Dev Stone|03-16")
	wantPageFacts(s.Press("ctrl+z"), dig, "Mow|Dev Stone|03-06")

	wantPageFacts(s.Press("ctrl+d", "ctrl+u", "Cleo Marsh", "ctrl+s"), dig, "Mow|Cleo Marsh|03-06")
	m, warnings := savedPage(s), 0
	sections := paper.MinutesSections(m)
	editor.WarnOfDifferingActions(m, sections)
	for _, section := range sections {
		for _, e := range section.Entries {
			if e.Warning == text.ActionDiffers {
				warnings++
			}
		}
	}
	s.Assert(warnings == 1, "%d lines differ from their actions, want 1", warnings)
}

func TestMark_ShowsRoomNothing(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Paste("Zebra.\n| Zebra | Lan |")
	s.UseOneScreen()
	s.Press("ctrl+d").WantNot("Zebra")
	s.Press("esc", "up")
	s.WantNoEvents(func() { s.Press("ctrl+n").WantNot("Zebra") })
}

func TestTickBox_IsActionAndItsStatus(t *testing.T) {
	t.Parallel()
	const paid, ordered = "Alma to pay|Alma Reed||done", "Boris to order|Boris Quill|"
	s := pastePage(t, "# Hall", "- [x] Alma to pay", "- [ ] Boris to order")
	wantPageFacts(s, paid, ordered)
	wantPageFacts(s.Press("up", "ctrl+k"), paid, ordered+"|done")
	wantParagraphs(s, "- [x] Boris to order")
	wantPageFacts(s.Press("ctrl+z"), paid, ordered)
	wantParagraphs(s, "- [ ] Boris to order")
}

func TestTickBox_FollowsListOfActions(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Hall", "- [ ] Boris to order").Press("esc").Show(ui.DecisionsScreen).Press("right")
	wantPageFacts(s.Press("space"), "Boris to order|Boris Quill||done")
	wantParagraphs(s, "- [x] Boris to order")
	wantParagraphs(s.Press("space"), "- [ ] Boris to order")
}

func TestOwner_IsOfferedAndAccepted(t *testing.T) {
	t.Parallel()
	s := pastePage(t, "# Hall").Press("Dev rings by 6 March.", "ctrl+d")
	wantPageFacts(s, "Dev rings by 6 March.||03-06")
	s.Want("To accept Dev Stone, press F2.")
	s.WantForSelection("Accept owner")
	wantPageFacts(s.Press("ctrl+n"), "Dev rings by 6 March.|Dev Stone|03-06")
}

func TestOfferedNumber_AppearsOnce(t *testing.T) {
	t.Parallel()
	s := typePage(t, "1. Roof", "2. Lawn", "3.Gate", "**4. Shed**", "5.").Press("tab", "Pond", "enter", "6.5 metres")
	wantParagraphs(s, "1. Roof", "2. Lawn", "3. Gate", "4. Shed", "5. Pond")
	s.Want("6.5 metres")
}

// A keyCounter marks a page, and counts its keys. A click or a double click counts as one.
type keyCounter struct {
	*story.Story
	keys int
}

func markPage(t *testing.T, l lang.Lang, file string) *keyCounter {
	t.Helper()
	page, err := os.ReadFile("testdata/" + file)
	if err != nil {
		t.Fatal(err)
	}
	s := takeMinutesNow(t, l)
	s.Resize(120, 110)
	s.Paste(string(page))
	return &keyCounter{Story: s}
}

// at clicks before words, and presses keys.
func (m *keyCounter) at(words string, keys ...string) *keyCounter {
	m.T.Helper()
	clickBefore(m.Story, words)
	m.Press(keys...)
	m.keys += 1 + len(keys)
	return m
}

// on selects the first of words, and presses keys.
func (m *keyCounter) on(words string, keys ...string) *keyCounter {
	m.T.Helper()
	doubleClick(m.Story, words)
	m.Press(keys...)
	m.keys += 1 + len(keys)
	return m
}

func (m *keyCounter) add(typed string) *keyCounter {
	m.Type(typed)
	m.keys += utf8.RuneCountInString(typed)
	return m
}

// report logs the keys since the last report, and returns their number.
func (m *keyCounter) report(goal string) (keys int) {
	m.T.Helper()
	m.T.Logf("%s: %d keys", goal, m.keys)
	keys, m.keys = m.keys, 0
	return keys
}

// wantFrame fails the test unless the page has these items, members and officers.
func (m *keyCounter) wantFrame(want string) {
	m.T.Helper()
	var got []string
	saved := savedPage(m.Story)
	for _, it := range saved.Items {
		got = append(got, it.Heading())
	}
	for _, u := range saved.Units {
		got = append(got, fmt.Sprint(u.Name, " ", u.Status))
	}
	for _, o := range saved.Officers {
		got = append(got, fmt.Sprint(o.Person.Name, " ", o.Role))
	}
	m.Assert(strings.Join(got, "; ") == want, "the page has\n%s, want\n%s", strings.Join(got, "; "), want)
}

func TestMarking_ParishMinutes(t *testing.T) {
	t.Parallel()
	m := markPage(t, lang.English, "parish-en.txt")
	m.at(" - Cllrs", "delete", "delete", ":").at(" 12th January", ":")
	m.at(" Cllr T Lusby", ":")
	m.report("5 people and the next date")

	m.on("Apologies were", "ctrl+n")
	for _, heading := range []string{"Last meeting", "Bus shelter", "ALLOTMENTS", "Footway", "Planning", "Winter"} {
		m.at(heading, "ctrl+n")
	}
	m.report("7 items")
	m.wantFrame("1. Apologies; 2. Last meeting; 3. Bus shelter; 4. ALLOTMENTS; 5. Footway lighting; 6. Planning; " +
		"7. Winter jobs; M Thackray present; J Odell present; R Venn present; S Baines present; T Lusby excused; " +
		"M Thackray chair")

	m.at("September", "ctrl+k").on("RESOLVED", "ctrl+k").at("After some", "ctrl+k").at("Porch", "ctrl+k")
	m.on("place the", "ctrl+d", "ctrl+d").add("Clerk\n\n")
	m.at("offered", "ctrl+d").at("Tenants", "ctrl+d", "ctrl+n").at("grit", "ctrl+d", "ctrl+s")
	m.Assert(m.report("4 decisions and 5 actions") <= 3*9, "marking takes too many keys")
	wantPageFacts(m.Story,
		"The September minutes were taken as read and signed, prop. Cllr Odell, sec. Cllr Baines, all in favour.",
		"RESOLVED to accept Harker Joinery's price of £640.",
		"After some discussion it was decided that from April:\na) a full plot goes up to £30\n"+
			"b) bonfires are allowed on weekdays only",
		"Porch at Teasel Cottage - no objection.",
		"Clerk to place the order by 20 November.|Clerk|11-20",
		"Cllr Baines offered to take the old timetable board down first.|S Baines|",
		"Tenants will need a letter. ACTION RV|R Venn|",
		"Fill the grit bins|J Odell|11-30",
		"Lag the pavilion tap|M Thackray|before the frosts")
	m.Assert(savedPage(m.Story).NextDate.Date == "2027-01-12", "the next meeting has no date")
}

func TestMarking_VietnameseStaffMeeting(t *testing.T) {
	t.Parallel()
	m := markPage(t, lang.Vietnamese, "giao-ban-vi.txt")
	m.at("THÀNH PHẦN", "end", ":").at("vắng đ/c", "enter").at(" đ/c Kiều", ":")
	m.report("5 people")

	for _, heading := range []string{"Đánh giá", "Chuẩn bị văn", "Phòng đọc", "Công việc cuối"} {
		m.at(heading, "ctrl+n")
	}
	m.report("4 items")
	m.wantFrame("1. Đánh giá công tác tháng 11; 2/ Chuẩn bị văn nghệ mừng xuân; 3. Phòng đọc; 4. Công việc cuối năm; " +
		"Lương Văn Khải present; Tạ Thị Nhung present; Hà Đức Toản present; Mạc Thu Uyên present; " +
		"Kiều Văn Sáng excused; Lương Văn Khải chair; Tạ Thị Nhung secretary")

	m.on("trao đổi", "ctrl+k").on("kịch", "ctrl+d").at("liên hệ", "ctrl+d").at("từ tháng 1", "ctrl+k")
	m.at("Tủ sách", "ctrl+k").at("Kiểm kê", "ctrl+d", "ctrl+s").at("lên lịch", "ctrl+d")
	m.Assert(m.report("3 decisions and 5 actions") <= 3*8, "marking takes too many keys")
	m.at("lên lịch", "ctrl+d").add("Tổ bảo vệ\n\n").report("an owner who is no member")
	wantPageFacts(m.Story,
		"Sau khi trao đổi, cuộc họp nhất trí tổ chức vào tối 30/01/2027 (4/4 đ/c).",
		"Đ/c Giám đốc kết luận, từ tháng 1 thực hiện như sau:\n+ Mở cửa thêm sáng thứ 7;\n"+
			"+ Không thu tiền làm thẻ của học sinh.",
		"Tủ sách cũ chuyển cho nhà văn hóa thôn Đông, không thanh lý.",
		"Giao đ/c Uyên xây dựng kịch bản, xong trước ngày 25/12.|Mạc Thu Uyên|12-25",
		"Đ/c Toản liên hệ bên âm thanh.|Hà Đức Toản|",
		"Kiểm kê tài sản|Hà Đức Toản, Kiều Văn Sáng|12-20",
		"Dự thảo báo cáo tổng kết|Tạ Thị Nhung|12-15",
		"Tổ bảo vệ lên lịch trực Tết, chậm nhất 31/12.|Tổ bảo vệ|12-31")
}
