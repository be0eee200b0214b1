package command

import (
	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/place"
	"thuky/meeting/lang"
	"thuky/tui"
)

// trial is which demo is wanted, and from where on.
type trial struct {
	kind            string // empty: on a terminal both are offered, elsewhere it is the conference
	finished, again bool
}

func (p *program) demo() *cobra.Command {
	var wanted trial
	c := &cobra.Command{
		Use: "demo",
		Short: p.word(lang.Text{
			"Một hội nghị để xem thử, trong cơ sở dữ liệu riêng", "A meeting to try, in a database of its own",
		}),
		Long: p.word(lang.Text{
			"Cho chọn hội nghị năm 2020 của một cụm thi đua, hoặc đại hội thường niên của một câu lạc bộ (tiếng Anh);\n" +
				"cuộc nào đang dở thì tiếp tục. Không có terminal thì chỉ lập cơ sở dữ liệu, in đường dẫn và mã hội nghị.",
			"Offers the annual meeting of a club and a Vietnamese conference of 2020, or goes on with the one that is running.\n" +
				"Without a terminal it only makes the database, with the conference unless --kind is given, and prints its path and the meeting's id.",
		}),
		Example: "thuky demo\nthuky demo --kind annual\nthuky --db demo.db demo --finished",
		Args:    arguments(0, 0),
		RunE:    func(*cobra.Command, []string) error { return p.openDemo(p.db, wanted) },
	}
	c.Flags().StringVar(&wanted.kind, "kind", "", p.word(lang.Text{
		"mở ngay bản này; --again và --finished không đụng đến bản kia",
		"open this one at once; --again and --finished leave the other alone",
	}))
	choices(c, "kind", demo.Kinds(p.lang))
	c.Flags().BoolVar(&wanted.finished, "finished", false,
		p.word(lang.Text{"hội nghị đã kết thúc", "the meeting when it was over"}))
	c.Flags().BoolVar(&wanted.again, "again", false, p.word(lang.Text{"làm lại từ đầu", "from the beginning again"}))
	return c
}

// openDemo opens a demo in the database at path, or in the scratch one where path is empty: from there the way leads back to the
// user's own meetings.
func (p *program) openDemo(path string, wanted trial) error {
	opts := tui.Options{Demo: path == ""}
	if opts.Demo {
		var err error
		if path, err = place.ScratchPath(); err != nil {
			return err
		}
	}
	return p.open(path, func(keeper data.Keeper) (tui.Next, error) {
		if !onTerminal() {
			record := demo.Of(wanted.kind, p.lang)
			err := wanted.setUp(keeper, record)
			if err == nil {
				p.out.line(keeper.Path(), string(record))
			}
			return tui.Quit, err
		}
		return p.showDemo(keeper, opts, wanted)
	})
}

// showDemo shows the demos in the language of the console, which may be another when they are asked for again.
func (p *program) showDemo(keeper data.Keeper, opts tui.Options, wanted trial) (tui.Next, error) {
	opts, err := wanted.offer(keeper, opts, p.lang)
	if err != nil {
		return tui.Quit, err
	}
	next, err := p.screen(keeper, opts)
	if err != nil || next != tui.OpenDemo {
		return next, err
	}
	return p.showDemo(keeper, opts, p.firstDemo())
}

// firstDemo is the one that a newcomer is shown by one key.
func (p *program) firstDemo() trial { return trial{kind: demo.Kinds(p.lang)[0]} }

// offer has the screen open the demo that is wanted; where none is named, list both.
func (t trial) offer(keeper data.Keeper, opts tui.Options, l lang.Lang) (tui.Options, error) {
	kinds := demo.Kinds(l)
	opts.Meeting, opts.Offered = "", nil
	if t.kind != "" {
		kinds, opts.Meeting = []string{t.kind}, string(demo.Of(t.kind, l))
	}
	for _, kind := range kinds {
		record := demo.Of(kind, l)
		if err := t.setUp(keeper, record); err != nil {
			return opts, err
		}
		opts.Offered = append(opts.Offered, string(record))
	}
	return opts, nil
}

// setUp puts a demo into the database: one that is there stays, unless it is to be made again, or finished.
func (t trial) setUp(keeper data.Keeper, record demo.Record) error {
	events, err := record.Planned()
	if t.finished {
		events, err = record.Finished()
	}
	if err != nil {
		return err
	}
	return keeper.Put(string(record), events, t.finished || t.again)
}
