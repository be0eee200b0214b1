package command

import (
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/store"
	"thuky/meeting"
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
		Short: p.translate(lang.Text{"Liệt kê các hội nghị", "List meetings"}),
		Long: p.translate(lang.Text{
			"In mã, ngày họp, tình trạng, số thành viên và tên của từng hội nghị. " +
				"Khi chuyển hướng đầu ra, các cột cách nhau bằng dấu tab và ngày họp được thay bằng năm.",
			"Prints each meeting's ID, date, state, number of members and title. " +
				"Piped output is tab-separated, and has the year instead of the date.",
		}),
		Example: "thuky list\nthuky list --json",
		Args:    argsBetween(0, 0),
		RunE: func(*cobra.Command, []string) error {
			return p.withReadOnlyDatabase(func(source store.Source) error {
				list, err := data.List(source)
				if err != nil {
					return err
				}

				switch {
				case asJSON:
					return p.out.printJSON(list)
				case p.out.isTerminal():
					p.printMeetingTable(list)
				default:
					p.printMeetingRows(list)
				}
				return nil
			})
		},
	}

	c.Flags().BoolVar(&asJSON, "json", false, p.translate(lang.Text{"in ra dạng JSON", "print JSON"}))
	return c
}

// printMeetingTable prints the meetings for a person at a terminal.
func (p *program) printMeetingTable(list []meeting.Summary) {
	if len(list) == 0 {
		fmt.Fprintln(p.errOut, p.translate(lang.Text{
			"Chưa có hội nghị nào. Hãy chạy “thuky new” để lập.", "No meetings yet. Run “thuky new” to create one.",
		}))
		return
	}
	var rows [][]string
	for _, s := range list {
		rows = append(rows, []string{
			s.ID, p.formatDate(s.Start.In(s.Locale.Zone())), p.translate(text.States[string(s.State)]),
			strconv.Itoa(s.Units), name.Normalize(s.Title),
		})
	}
	p.printTable([]column{
		{lang.Text{"Mã", "ID"}, leftAligned},
		{lang.Text{"Ngày họp", "Date"}, leftAligned},
		{lang.Text{"Tình trạng", "State"}, leftAligned},
		{lang.Text{"Thành viên", "Members"}, rightAligned},
		{lang.Text{"Tên hội nghị", "Title"}, wrapped},
	}, rows)
}

// rowStates holds the states of a meeting as piped output names them. Scripts
// read these words, so they must not follow the wording on screen.
var rowStates = map[meeting.Phase]lang.Text{
	meeting.Planned:    {"chưa khai mạc", "planned"},
	meeting.Running:    {"đang họp", "running"},
	meeting.Ended:      {"đã bế mạc", "adjourned"},
	meeting.Unreadable: {"không đọc được", "unreadable"},
}

// printMeetingRows prints a tab-separated row for each meeting. Scripts read
// these rows, so their wording must not change.
func (p *program) printMeetingRows(list []meeting.Summary) {
	for _, s := range list {
		// The frame applies the meeting's own term for its members.
		frame := widget.Frame{Lang: p.dataLang(), Locale: s.Locale, Settings: s.Settings}
		state, members := frame.T(rowStates[s.State]), frame.T(lang.Text{"%d đơn vị", "%d member(s)"}, s.Units)
		fmt.Fprintf(p.out, "%s\t%d\t%s\t%s\t%s\n", s.ID, s.Year, state, members, name.Normalize(s.Title))
	}
	if len(list) > 0 {
		p.explainDataLang()
	}
}
