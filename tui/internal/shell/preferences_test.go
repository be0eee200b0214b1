package shell_test

import (
	"slices"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/shell/display"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/terminal"
	"thuky/tui/internal/widget/theme"
)

func TestLanguageAction_SavesLatestChoiceLast(t *testing.T) {
	var saved []lang.Lang
	p := display.NewPreferences(lang.Vietnamese, new(terminal.New("dark")), func(l lang.Lang, _ theme.Name) error {
		saved = append(saved, l)
		return nil
	})
	switchLanguage := func() tea.Cmd { return p.LanguageAction().Do().(request.Run)() }
	save := switchLanguage()
	if switchLanguage() != nil {
		t.Fatal("two saves run at once")
	}
	for save != nil {
		save = save().(request.Batch)[1].(request.Run)()
	}
	if !slices.Equal(saved, []lang.Lang{lang.English, lang.Vietnamese}) {
		t.Errorf("it saved %v", saved)
	}
}
