package command

import (
	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/place"
	"thuky/meeting/lang"
	"thuky/tui"
)

func (p *program) demo() *cobra.Command {
	var finished, again bool
	c := &cobra.Command{
		Use:   "demo",
		Short: p.word(lang.Text{"Hội nghị năm 2020 để xem thử, trong cơ sở dữ liệu riêng", "The conference of 2020 to try, in a database of its own"}),
		Long: p.word(lang.Text{
			"Mở bản minh họa, tiếp tục chỗ đang dở. Không có terminal thì chỉ lập cơ sở dữ liệu, in đường dẫn và mã hội nghị.",
			"Opens the demo, and goes on where it was left. Without a terminal it only makes the database, and prints its path and the meeting's id.",
		}),
		Example: "thuky demo\nthuky --db demo.db demo --finished",
		Args:    arguments(0, 0),
		RunE:    func(*cobra.Command, []string) error { return p.openDemo(p.db, finished, again) },
	}
	c.Flags().BoolVar(&finished, "finished", false, p.word(lang.Text{"hội nghị đã kết thúc", "the conference when it was over"}))
	c.Flags().BoolVar(&again, "again", false, p.word(lang.Text{"làm lại từ đầu", "from the beginning again"}))
	return c
}

// openDemo opens the demo in the database at path, or in the scratch one where path is empty: from there the way leads back to the
// user's own meetings.
func (p *program) openDemo(path string, finished, again bool) error {
	opts := tui.Options{Demo: path == ""}
	if opts.Demo {
		var err error
		if path, err = place.ScratchPath(); err != nil {
			return err
		}
	}
	return p.open(path, func(keeper data.Keeper) (tui.Next, error) { return p.runDemo(keeper, opts, finished, again) })
}

// runDemo shows the demo in the language of the console, which may be another when it is asked for again.
func (p *program) runDemo(keeper data.Keeper, opts tui.Options, finished, again bool) (tui.Next, error) {
	for {
		told := demo.Conference(p.lang)
		if err := setUpDemo(keeper, told, finished, again); err != nil {
			return tui.Quit, err
		}
		if !onTerminal() {
			p.out.line(keeper.Path(), told.ID())
			return tui.Quit, nil
		}
		opts.Meeting = told.ID()
		next, err := p.screen(keeper, opts)
		if err != nil || next != tui.OpenDemo {
			return next, err
		}
		finished, again = false, false
	}
}

// setUpDemo puts the demo into the database: the one begun stays unless it is to be made again, or finished.
func setUpDemo(keeper data.Keeper, told demo.Conference, finished, again bool) error {
	events, err := told.Planned()
	if finished {
		events, err = told.Finished()
	}
	if err != nil {
		return err
	}
	return keeper.Put(told.ID(), events, finished || again)
}
