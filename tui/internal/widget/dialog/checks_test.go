package dialog

import (
	"fmt"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

func TestChecks_TicksAndSubmits(t *testing.T) {
	newChecks := func() *Checks {
		return NewChecks("Xuất", []Group{
			{
				Name: lang.Text{"Văn bản", "Papers"}, Items: []string{"biên bản", "phiếu bầu"},
				Checked: []bool{true, false}, Notes: []string{"", "chưa có đề cử"},
			},
			{
				Name: lang.Text{"Định dạng", "Formats"}, Items: []string{"Word", "PDF", "Excel"},
				Checked: []bool{true, false, false},
			},
		}, func(g []Group) request.Request { return testAnswer{fmt.Sprint(g[0].Checked, g[1].Checked)} })
	}
	press := func(c *Checks, keys ...tea.KeyPressMsg) (bool, any) {
		for _, k := range keys[:len(keys)-1] {
			c.Update(frame, k)
		}
		done, out := c.Update(frame, keys[len(keys)-1])
		return done, unwrap(out)
	}
	down, space, enter := keyPress(tea.KeyDown), keyPress(tea.KeySpace), keyPress(tea.KeyEnter)
	toggleAll := tea.KeyPressMsg{Code: 'a', Mod: tea.ModCtrl}
	if done, out := press(newChecks(), enter); !done || out != "[true false] [true false false]" {
		t.Errorf("done = %v, result = %v", done, out)
	}
	done, out := press(newChecks(), down, space, down, down, space, enter)
	if !done || out != "[true true] [true true false]" {
		t.Errorf("done = %v, result = %v", done, out)
	}
	done, out = press(newChecks(), down, down, down, toggleAll, enter)
	if !done || out != "[true false] [true true true]" {
		t.Errorf("done = %v, result = %v", done, out)
	}
	c := newChecks()
	if done, _ := press(c, space, enter); done {
		t.Error("the dialog was submitted with no document ticked")
	}
	box, _ := c.View(frame)
	s := ansi.Strip(box)
	if !strings.Contains(s, "▸ [ ] biên bản") || !strings.Contains(s, text.ChecksNoneInGroup[lang.Vietnamese]) {
		t.Error(s)
	}
	if done, out := press(newChecks(), tea.KeyPressMsg{Code: tea.KeyEscape}); !done || out != nil {
		t.Errorf("done = %v, result = %v", done, out)
	}
	low := frame
	low.H = 8
	c = newChecks()
	press(c, tea.KeyPressMsg{Code: tea.KeyEnd})
	if box, _ := c.View(low); !strings.Contains(ansi.Strip(box), "▸ [ ] Excel") || strings.Count(box, "\n") >= 8 {
		t.Error(ansi.Strip(box))
	}
}
