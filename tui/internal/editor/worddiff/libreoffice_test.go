package worddiff_test

import (
	"cmp"
	"context"
	"fmt"
	"html"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/tui/internal/editor/worddiff"
)

// A correction is one edit in LibreOffice, with the text that it concerns.
type correction struct {
	typed  string // lines of the secretary's; empty if the edit concerns generated text
	macro  string // calls of the subroutines in testdata/edit.bas, separated by " : "
	state  string // as minutes.states describes the change
	result string // the lines once the change is accepted; empty if they stay
}

const deleted = "(deleted)"

var corrections = map[lang.Lang][]correction{
	lang.English: {
		{macro: `Swap "GARDEN CLUB", "FLOWER CLUB"`, state: "change generated"},
		{
			typed: "The roof was **badly** damaged in the storm.", macro: `Swap "in the storm", "in the autumn gales"`,
			state: "change plain", result: "The roof was **badly** damaged in the autumn gales.",
		},
		{
			typed: "The builder quoted £420 for the gutters.", macro: `Swap "quoted £420", "quoted £450"`,
			state: "change figures", result: "The builder quoted £450 for the gutters.",
		},
		{
			typed: "The hall is booked until spring. Hirers have been told.", macro: `SplitAt " Hirers have"`,
			state: "change plain", result: "The hall is booked until spring.\nHirers have been told.",
		},
		{
			typed: "The kitchen needs paint.\nVolunteers will be sought.", macro: `JoinBelow "needs paint"`,
			state: "change plain", result: "The kitchen needs paint. Volunteers will be sought.",
		},
		{
			typed: "Parking remains difficult.", macro: `AddBelow "Parking remains", "Neighbours wrote about it."`,
			state: "insertion plain", result: "Parking remains difficult.\nNeighbours wrote about it.",
		},
		{typed: "Somebody mentioned biscuits.", macro: `Remove "biscuits"`, state: "deletion plain", result: deleted},
		{
			typed: "- New chairs arrived\n- Old tables were sold", macro: `Swap "were sold", "were given away"`,
			state: "change plain", result: "- New chairs arrived\n- Old tables were given away",
		},
		{
			typed: "a) Locks are sound\nb) Alarms were tested", macro: `Swap "are sound", "are all sound"`,
			state: "change plain", result: "a) Locks are all sound\nb) Alarms were tested",
		},
		{
			typed: "1. Front doors\n2. Windows\n3. Floors", macro: `AddBelow "Front doors", "Gates"`,
			state: "insertion numbering", result: "1. Front doors\n2. Gates\n3. Windows\n4. Floors",
		},
		{
			typed: "| Room | State |\n|---|---|\n| Cellar | Damp |\n| Attic | Dry |", macro: `Swap "Damp", "Flooded"`,
			state: "change plain", result: "| Room | State |\n|---|---|\n| Cellar | Flooded |\n| Attic | Dry |",
		},
		{typed: "Insurance is due soon.", macro: `Remark "Insurance is", "Which insurer?"`, state: "comment remark"},
		{
			typed: "Action: Ring the plumber about the boiler.", macro: `Swap "the plumber", "the engineer"`,
			state: "change fact", result: "Action: Ring the engineer about the boiler.",
		},
		{
			typed: "Agreed: The fence will be replaced.", macro: `Swap "be replaced", "be repaired"`,
			state: "change fact", result: "Agreed: The fence will be repaired.",
		},
		{
			typed: "Smoking is forbidden indoors.", macro: `Embolden "forbidden"`,
			state: "change plain", result: "Smoking is **forbidden** indoors.",
		},
		{
			typed: "> Mind the step", macro: `Swap "the step", "the last step"`,
			state: "change plain", result: "> Mind the last step",
		},
		{
			typed: "Keys hang by the door.\nBins go out on Mondays.\nLights must be switched off at night.",
			macro: `Remove "Keys hang" : AddBelow "Lights must", "Keys hang by the door."`, state: "move rearranged",
		},
	},
	lang.Vietnamese: {
		{macro: `Swap "Độc lập - Tự do", "Độc lập - Tự chủ"`, state: "change generated"},
		{
			typed: "Mái nhà bị hỏng **nặng** sau cơn bão.", macro: `Swap "cơn bão", "trận mưa đá"`,
			state: "change plain", result: "Mái nhà bị hỏng **nặng** sau trận mưa đá.",
		},
		{
			typed: "Thợ báo giá 420.000 đồng cho máng nước.", macro: `Swap "420.000", "450.000"`,
			state: "change figures", result: "Thợ báo giá 450.000 đồng cho máng nước.",
		},
		{
			typed: "Phòng họp kín lịch đến mùa xuân. Bên thuê đã biết tin.", macro: `SplitAt " Bên thuê"`,
			state: "change plain", result: "Phòng họp kín lịch đến mùa xuân.\nBên thuê đã biết tin.",
		},
		{
			typed: "Nhà bếp cần sơn lại.\nThanh niên sẽ góp sức.", macro: `JoinBelow "sơn lại"`,
			state: "change plain", result: "Nhà bếp cần sơn lại. Thanh niên sẽ góp sức.",
		},
		{
			typed: "Chỗ đỗ xe còn thiếu.", macro: `AddBelow "Chỗ đỗ xe", "Hàng xóm đã phản ánh."`,
			state: "insertion plain", result: "Chỗ đỗ xe còn thiếu.\nHàng xóm đã phản ánh.",
		},
		{typed: "Có người nhắc bánh kẹo.", macro: `Remove "bánh kẹo"`, state: "deletion plain", result: deleted},
		{
			typed: "+ Ghế mới đã về\n+ Bàn cũ đã đem bán", macro: `Swap "đem bán", "đem tặng"`,
			state: "change plain", result: "+ Ghế mới đã về\n+ Bàn cũ đã đem tặng",
		},
		{
			typed: "d) Ổ khóa còn tốt\nđ) Chuông đã thử xong", macro: `Swap "thử xong", "thử kỹ xong"`,
			state: "change plain", result: "d) Ổ khóa còn tốt\nđ) Chuông đã thử kỹ xong",
		},
		{
			typed: "+ Quạt trần\n+ Rèm cửa", macro: `AddBelow "Quạt trần", "Loa đài"`,
			state: "insertion plain", result: "+ Quạt trần\n+ Loa đài\n+ Rèm cửa",
		},
		{
			typed: "| Phòng | Hiện trạng |\n|---|---|\n| Hầm | Ẩm |\n| Gác | Khô |", macro: `Swap "Ẩm", "Ngập"`,
			state: "change plain", result: "| Phòng | Hiện trạng |\n|---|---|\n| Hầm | Ngập |\n| Gác | Khô |",
		},
		{typed: "Bảo hiểm sắp hết hạn.", macro: `Remark "Bảo hiểm sắp", "Hãng nào?"`, state: "comment remark"},
		{
			typed: "Phân công: Gọi thợ nước sửa bình nóng lạnh.", macro: `Swap "thợ nước", "thợ điện"`,
			state: "change fact", result: "Phân công: Gọi thợ điện sửa bình nóng lạnh.",
		},
		{
			typed: "Cấm hút thuốc trong nhà.", macro: `Embolden "hút thuốc"`,
			state: "change plain", result: "Cấm **hút thuốc** trong nhà.",
		},
		{
			typed: "Chìa khóa treo ở cửa.\nRác đổ vào thứ hai.\nĐèn phải tắt hết khi ra về.",
			macro: `Remove "Chìa khóa treo" : AddBelow "Đèn phải", "Chìa khóa treo ở cửa."`, state: "move rearranged",
		},
	},
}

// correctedText returns the lines of list before and after its corrections. An
// untouched line separates each from the next.
func correctedText(list []correction) (before, after string) {
	var typed, results []string
	for i, c := range list {
		if c.typed == "" {
			continue
		}
		untouched := fmt.Sprintf("Lorem %s.", strings.Repeat(string(rune('a'+i)), 5))
		typed = append(typed, c.typed, untouched)
		if c.result != deleted {
			results = append(results, cmp.Or(c.result, c.typed))
		}
		results = append(results, untouched)
	}
	return strings.Join(typed, "\n"), strings.Join(results, "\n")
}

// reviewer is the name of LibreOffice's user.
const reviewer = "Ngô Chair"

func TestCompare_EditsInLibreOffice(t *testing.T) {
	t.Parallel()
	fixture.Slow(t, "it starts LibreOffice")
	if _, err := exec.LookPath("soffice"); err != nil {
		t.Skip("not tried: soffice is not on the PATH (Debian: libreoffice-writer)")
	}
	dir, modes := t.TempDir(), []string{"untouched", "tracked", "untracked"}
	saved := func(l lang.Lang, mode string) string { return filepath.Join(dir, fmt.Sprint(mode, int(l), ".docx")) }
	var script []string
	for l, list := range corrections {
		typed, _ := correctedText(list)
		sent := newMinutes(t, l, typed).export()
		for _, mode := range modes {
			script = append(script, fmt.Sprintf(`Begin "%s", %t`, sent, mode == "tracked"))
			for _, c := range list {
				if mode != "untouched" {
					script = append(script, c.macro)
				}
			}
			script = append(script, fmt.Sprintf(`Finish "%s"`, saved(l, mode)))
		}
	}
	runInLibreOffice(t, script)

	for l, list := range corrections {
		for _, mode := range modes {
			t.Run(filepath.Base(saved(l, mode)), func(t *testing.T) {
				typed, _ := correctedText(list)
				x := newMinutes(t, l, typed)
				back := x.read(saved(l, mode))
				if back.Guessed || back.HasUnread || back.SavedBy != reviewer {
					t.Errorf("guessed: %t, unread content: %t, saved by %q", back.Guessed, back.HasUnread, back.SavedBy)
				}
				r := worddiff.Compare(x.m, back)
				if mode == "untouched" {
					x.wantStates(r)
					return
				}
				wantAuthors(t, r, mode == "tracked")
				x.wantCorrections(r, list)
			})
		}
	}
}

// wantAuthors checks that comments have an author, and changes too if they were tracked.
func wantAuthors(t *testing.T, r *worddiff.Review, tracked bool) {
	t.Helper()
	for _, c := range r.Changes {
		var want []string
		if tracked || c.Kind == worddiff.Comment {
			want = []string{reviewer}
		}
		if !slices.Equal(c.Authors, want) {
			t.Errorf("%q → %q is by %q, want %q", c.Before, c.After, c.Authors, want)
		}
	}
}

// wantCorrections checks that r lists exactly the corrections, and that accepting them
// one by one changes their lines and no others.
func (x *minutes) wantCorrections(r *worddiff.Review, list []correction) {
	x.Helper()
	var states, finalStates []string
	for _, c := range list {
		kind, _, _ := strings.Cut(c.state, " ")
		states, finalStates = append(states, c.state), append(finalStates, c.state)
		if c.result != "" {
			finalStates[len(finalStates)-1] = kind + " done"
		}
	}
	x.wantStates(r, states...)
	typed, corrected := correctedText(list)
	want := strings.Replace(x.allText(), typed, corrected, 1)
	for i := range r.Changes {
		if edits := x.resolve(r)[i].Edits; edits != nil {
			x.apply(edits)
		}
	}
	if got := x.allText(); got != want {
		x.Errorf("the minutes are\n%s\n\nwant\n%s", got, want)
	}
	x.wantStates(r, finalStates...)
}

// runInLibreOffice runs lines of Basic in one LibreOffice process, with a profile of
// its own. They may call the subroutines in testdata/edit.bas.
func runInLibreOffice(t *testing.T, lines []string) {
	t.Helper()
	profile := t.TempDir()
	source := string(fixture.Read(t, "testdata/edit.bas")) + "Sub Edits\n" + strings.Join(lines, "\n") + "\nEnd Sub\n"
	setting := func(path, name, value string) string {
		return fmt.Sprintf(`<item oor:path="/org.openoffice.%s"><prop oor:name="%s"><value>%s</value></prop></item>`,
			path, name, value)
	}
	const library = `xmlns:library="http://openoffice.org/2000/library"`
	for name, content := range map[string]string{
		"registrymodifications.xcu": `<oor:items xmlns:oor="http://openoffice.org/2001/registry">` +
			setting("Setup/Office", "ooSetupInstCompleted", "true") + // or the macros are replaced
			setting("UserProfile/Data", "givenname", reviewer) + `</oor:items>`,
		"basic/script.xlc": `<library:libraries ` + library + `>` +
			`<library:library library:name="Standard" library:link="false"/></library:libraries>`,
		"basic/Standard/script.xlb": `<library:library ` + library + ` library:name="Standard">` +
			`<library:element library:name="Edit"/></library:library>`,
		"basic/Standard/Edit.xba": `<script:module xmlns:script="http://openoffice.org/2000/script"` +
			` script:name="Edit" script:language="StarBasic">` + html.EscapeString(source) + `</script:module>`,
	} {
		path := filepath.Join(profile, "user", name)
		fixture.Must(t, os.MkdirAll(filepath.Dir(path), 0o700))
		fixture.Write(t, path, []byte(`<?xml version="1.0" encoding="UTF-8"?>`+content))
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "soffice", "-env:UserInstallation=file://"+filepath.ToSlash(profile),
		"--headless", "--norestore", "macro:///Standard.Edit.Main")
	cmd.WaitDelay = time.Second
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("soffice: %v\n%s", err, out)
	}
}
