package command

import (
	"fmt"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// listCommand returns the command that lists the meetings in the database.
func (p *program) listCommand() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use:   "list",
		Short: p.translate(lang.Text{"Các hội nghị trong cơ sở dữ liệu", "List meetings"}),
		Long: p.translate(lang.Text{
			"Mỗi hội nghị một dòng: mã, năm, tình trạng, số đơn vị, tên.",
			"Prints each meeting's ID, year, state, number of members and title.",
		}),
		Example: "thuky list\nthuky list --json",
		Args:    argsBetween(0, 0),
		RunE: func(*cobra.Command, []string) error {
			return p.withReadOnlyDatabase(func(source data.Source) error {
				list, err := data.List(source)
				if err != nil {
					return err
				}
				if asJSON {
					return p.out.printJSON(list)
				}
				for _, s := range list {
					// The frame applies the meeting's own term for its members.
					frame := widget.Frame{Lang: p.lang, Locale: s.Locale, Form: s.Form}
					stateText := text.States[string(s.State)]
					stateText[lang.English] = string(s.State) // other programs parse this value
					state, members := frame.T(stateText), frame.T(text.HomeUnits, s.Units)
					fmt.Fprintf(p.out, "%s\t%d\t%s\t%s\t%s\n", s.ID, s.Year, state, members, name.Normalize(s.Title))
				}
				return nil
			})
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, p.translate(lang.Text{"dạng JSON", "print JSON"}))
	return c
}
