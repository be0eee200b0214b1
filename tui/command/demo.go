package command

import (
	"path/filepath"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/place"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
)

// demoOptions holds the flags of the demo command.
type demoOptions struct {
	// kind selects a demo. If it is empty, a terminal offers both demos, and
	// without a terminal the conference is used.
	kind     string
	finished bool // load the meeting as it was when it closed
	again    bool // discard any progress and start again
	// nominations restarts the demo just before its first nomination. Without a
	// kind, it selects the conference.
	nominations bool
}

// demoCommand returns the command that opens a sample meeting.
func (p *program) demoCommand() *cobra.Command {
	var flags demoOptions
	c := &cobra.Command{
		Use: "demo",
		Short: p.translate(lang.Text{
			"Dùng thử với hội nghị mẫu, trong cơ sở dữ liệu riêng", "Try a sample meeting in a separate database",
		}),
		Long: p.translate(lang.Text{
			"Cho chọn hội nghị năm 2020 của một cụm thi đua hoặc đại hội thường niên của một " +
				"câu lạc bộ (tiếng Anh). Bản nào đang dùng dở thì được mở tiếp.\n" +
				"Nếu không chạy trong cửa sổ dòng lệnh, lệnh chỉ tạo cơ sở dữ liệu rồi in đường dẫn và mã hội nghị.",
			"Offers a club's annual meeting and a Vietnamese conference from 2020, " +
				"or resumes the demo in progress.\n" +
				"Without a terminal, it creates the database and prints its path and the meeting's ID. " +
				"The default is then the conference.",
		}),
		Example: "thuky demo\nthuky demo --nominations\nthuky demo --kind annual\nthuky --db demo.db demo --finished",
		Args:    argsBetween(0, 0),
		RunE:    func(*cobra.Command, []string) error { return p.openDemo(p.db, flags) },
	}

	c.Flags().StringVar(&flags.kind, "kind", "", p.translate(lang.Text{
		"mở bản minh họa này; --again và --finished chỉ áp dụng cho bản đó", "demo to open, restart or finish",
	}))
	p.setFlagPlaceholder(c, "kind", typeValue)
	setFlagChoices(c, "kind", demo.Kinds(p.lang))
	c.Flags().BoolVar(&flags.finished, "finished", false,
		p.translate(lang.Text{"mở hội nghị đã bế mạc", "open the completed meeting"}))
	c.Flags().BoolVar(&flags.again, "again", false,
		p.translate(lang.Text{"làm lại từ đầu", "restart the demo"}))
	c.Flags().BoolVar(&flags.nominations, "nominations", false, p.translate(lang.Text{
		"làm lại từ phần đề cử (mặc định: hội nghị năm 2020, có hướng dẫn)",
		"restart at the nominations (default: the conference, with tips)",
	}))
	return c
}

// openDemo opens a demo in the database at path. If path is empty, it uses the
// scratch database, and the user interface offers a way back to the user's own
// meetings. Without a terminal, it only imports the demo and prints its
// location.
func (p *program) openDemo(path string, choice demoOptions) error {
	opts := tui.Options{Demo: path == ""}
	if opts.Demo {
		var err error
		if path, err = place.ScratchPath(); err != nil {
			return err
		}
	}
	return p.withDatabase(path, func(keeper data.Keeper) (tui.ExitAction, error) {
		if !hasTerminal() {
			record := demo.Of(choice.kind, p.dataLang())
			err := choice.importDemo(keeper, record)
			if err == nil {
				p.out.printLine(keeper.Path(), string(record))
			}
			return tui.Quit, err
		}
		return p.runDemoUI(keeper, opts, choice)
	})
}

// runDemoUI runs the user interface on the demos in the current language. If
// the user asks for the demo again, it starts over, because the language may
// have changed.
func (p *program) runDemoUI(keeper data.Keeper, opts tui.Options, choice demoOptions) (tui.ExitAction, error) {
	opts, err := choice.prepareDemos(keeper, opts, p.lang)
	if err != nil {
		return tui.Quit, err
	}
	if opts.Demo { // no other database's folder is ours to fill
		writeDemoPapers(keeper, filepath.Dir(keeper.File().Path()), opts.Offered)
	}
	next, err := p.runUI(keeper, opts)
	if err != nil || next != tui.OpenDemo {
		return next, err
	}
	return p.runDemoUI(keeper, opts, p.defaultDemoOptions())
}

// defaultDemoOptions returns the options for the demo that the start screen opens with
// one key.
func (p *program) defaultDemoOptions() demoOptions { return demoOptions{kind: demo.Kinds(p.lang)[0]} }

// prepareDemos imports the selected sample meeting and returns UI options that
// open it. If none is selected, it imports both samples and returns options
// that list them.
func (d demoOptions) prepareDemos(keeper data.Keeper, opts tui.Options, l lang.Lang) (tui.Options, error) {
	kinds := demo.Kinds(l)
	opts.MeetingID, opts.Offered = "", nil
	if d.kind != "" || d.nominations {
		kinds, opts.MeetingID = []string{d.kind}, string(demo.Of(d.kind, l))
	}
	opts.StartsTour = d.startsTour(demo.Of(d.kind, l))
	for _, kind := range kinds {
		record := demo.Of(kind, l)
		if err := d.importDemo(keeper, record); err != nil {
			return opts, err
		}
		opts.Offered = append(opts.Offered, string(record))
	}
	return opts, nil
}

// startsTour reports whether the flags begin the tour of record.
func (d demoOptions) startsTour(record demo.Record) bool {
	return d.nominations && !d.finished && record != demo.Club
}

// importDemo saves record in the database. It replaces an existing copy only if
// a flag says where the demo should start.
func (d demoOptions) importDemo(keeper data.Keeper, record demo.Record) error {
	events, err := d.startingEvents(record)
	if err == nil {
		events, err = record.AddSampleContentToDemo(events)
	}
	if err == nil && d.startsTour(record) {
		events, err = withSampleSlides(keeper, record, events)
	}
	if err != nil {
		return err
	}
	return keeper.Put(string(record), events, d.finished || d.again || d.nominations)
}

// startingEvents returns the events of record that have happened when the demo
// opens. If several flags name a start, the latest start applies.
func (d demoOptions) startingEvents(record demo.Record) ([]meeting.Event, error) {
	if !d.finished && !d.nominations {
		return record.Planned()
	}
	events, err := record.Finished()
	if err != nil || d.finished {
		return events, err
	}
	return eventsBeforeNominations(events)
}
