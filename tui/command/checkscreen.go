package command

import (
	"github.com/spf13/cobra"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview/testcard"
)

// checkScreenCommand returns the command that shows a test card for the
// projector.
func (p *program) checkScreenCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "check-screen",
		Short: p.translate(lang.Text{"Hiện bảng thử máy chiếu", "Show a test card for the projector"}),
		Long: p.translate(lang.Text{
			"Hiện chữ tiếng Việt, biểu đồ, chữ số, màu của từng giao diện, kích thước cửa sổ và độ trễ. " +
				"PgDn hiện hình chiếu thử. Hãy đứng ở cuối phòng xem thử trước khi họp.",
			"Shows Vietnamese letters, bars, figures, each theme's colours, and the window's size and latency. " +
				"PgDn shows a test slide. Check it from the back of the room before the meeting.",
		}),
		Example: "thuky check-screen\nthuky check-screen --theme contrast",
		Args:    argsBetween(0, 0),
		RunE: func(*cobra.Command, []string) error {
			if !hasTerminal() {
				return noTerminalError()
			}
			path, err := p.databasePath()
			if err != nil {
				return err
			}
			return p.reportCrash(path, testcard.Run(p.lang, p.theme, p.rendererOptions(path)))
		},
	}
}
