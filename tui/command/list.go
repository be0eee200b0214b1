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

func (p *program) list() *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use:   "list",
		Short: p.word(lang.Text{"Các hội nghị trong cơ sở dữ liệu", "The meetings in the database"}),
		Long: p.word(lang.Text{
			"Mỗi hội nghị một dòng: mã, năm, tình trạng, số đơn vị, tên.",
			"A line for each meeting: id, year, state, number of members, title.",
		}),
		Example: "thuky list\nthuky list --json",
		Args:    arguments(0, 0),
		RunE: func(*cobra.Command, []string) error {
			return p.source(func(from data.Source) error {
				list, err := data.List(from)
				if err != nil {
					return err
				}
				if asJSON {
					return p.out.json(list)
				}
				for _, s := range list {
					own := widget.Frame{Lang: p.lang, Locale: s.Locale, Form: s.Form} // whose members are units, or persons
					said := text.States[string(s.State)]
					said[lang.English] = string(s.State) // which other programs read
					state, units := own.T(said), own.T(text.HomeUnits, s.Units)
					fmt.Fprintf(p.out, "%s\t%d\t%s\t%s\t%s\n", s.ID, s.Year, state, units, name.Normalize(s.Title))
				}
				return nil
			})
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, p.word(lang.Text{"dạng JSON", "as JSON"}))
	return c
}
