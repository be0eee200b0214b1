package command

import (
	"errors"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/fault"
	"thuky/data/handover"
	"thuky/data/licenses"
	"thuky/meeting/lang"
	"thuky/tui"
)

func init() { cobra.MousetrapHelpText = "" } // else cobra refuses a double click

// checkFlags refuses wrong use before a command makes anything.
func (p *program) checkFlags(c *cobra.Command, args []string) error {
	for _, at := range data.Places {
		if err := at.Meant(p.db); err != nil {
			return err
		}
	}
	return checkChoices(c, args)
}

// root is the program itself, with the flags of every command.
func (p *program) root() *cobra.Command {
	var showLicenses bool
	c := &cobra.Command{
		Use: "thuky",
		Short: p.word(lang.Text{
			"Thư ký hội nghị: điều hành, biểu quyết, biên bản", "A meeting's secretary: agenda, votes, minutes",
		}),
		Long: p.word(lang.Text{
			"thuky điều hành một hội nghị từ terminal: chương trình, điểm danh, đề cử, bỏ phiếu, quyết định, biên bản.\n" +
				"Không có lệnh con: mở hội nghị đang diễn ra, hoặc danh sách hội nghị.\n" +
				"Ghi ra tệp hay cho chương trình khác (không kể hướng dẫn) thì bằng tiếng Việt, trừ khi --lang hoặc THUKY_LANG chọn khác.\n" +
				"Mã kết thúc: 0 xong; 1 hỏng; 2 dùng sai hoặc dữ liệu vào sai; 3 kiểm tra không đúng, hoặc danh sách còn dòng không lấy; " +
				"4 cơ sở dữ liệu đang được mở; 5 tệp là phần cứu được, còn thiếu.",
			"thuky runs a formal meeting from a terminal: agenda, roll call, nominations, ballots, decisions, minutes.\n" +
				"Without a command it opens the meeting in progress, or the list of meetings.\n" +
				"Papers are in their meeting's language. For English in output that is piped, give --lang en or set THUKY_LANG=en.\n" +
				"Exit status: 0 done; 1 failed; 2 wrong use or bad input; 3 a check did not hold, or rows of a list were left out; " +
				"4 the database is in use; 5 a file is a salvage with gaps.",
		}),
		Example: "thuky demo\nthuky --db 2020.db\nthuky --db 2020.db export --format docx",
		Args: func(c *cobra.Command, args []string) error {
			if len(args) == 1 && handover.Named(args[0]) { // it was double-clicked
				return nil
			}
			return arguments(0, 0)(c, args)
		},
		RunE: func(c *cobra.Command, args []string) error {
			if showLicenses {
				return licenses.Write(p.out)
			}
			if !onTerminal() { // before anything is made
				return noTerminal()
			}
			var opts tui.Options
			if len(args) == 1 {
				opts.Take = args
			}
			err := p.openOwn(func(keeper data.Keeper) (tui.Next, error) { return p.screen(keeper, opts) })
			switch running := errors.Is(err, fault.ErrInUse); {
			case running && len(args) == 1:
				return lang.Errorf(err, lang.Text{
					"Thuky đang mở: ở đó, chọn “Nhận bàn giao” ở danh sách hội nghị, hoặc đóng lại rồi mở tệp này.",
					"Thuky is open: choose “Take over a meeting” in its list of meetings, or close it and open this file again.",
				})
			case running && byDoubleClick():
				return p.follow(c, nil)
			}
			return err
		},
		PersistentPreRunE:          p.checkFlags,
		PersistentPostRunE:         func(*cobra.Command, []string) error { return p.out.err },
		SuggestionsMinimumDistance: 2,
	}
	c.SetFlagErrorFunc(wrongFlag)
	c.SetVersionTemplate("{{.Name}} {{.Version}}\n")
	c.Flags().BoolP("version", "v", false, p.word(lang.Text{"phiên bản", "version"}))
	c.Flags().BoolVar(&showLicenses, "licenses", false,
		p.word(lang.Text{"giấy phép của các thư viện đã dùng", "licenses of the libraries used"}))
	all := c.PersistentFlags()
	all.BoolP("help", "h", false, p.word(lang.Text{"hướng dẫn", "help"}))
	database := p.word(lang.Text{
		"tệp cơ sở dữ liệu; không ghi thì là tệp trong thư mục dữ liệu của người dùng",
		"database file; without it, the one in the user's data folder",
	})
	for _, at := range data.Places {
		database += "; " + p.word(at.Usage)
	}
	all.StringVar(&p.db, "db", "", database)
	all.String("lang", "", p.word(lang.Text{ // language has read it
		"ngôn ngữ; không ghi thì theo THUKY_LANG, lần trước, hệ thống",
		"language; without it that of THUKY_LANG, the last choice, the system",
	}))
	choices(c, "lang", lang.Codes())
	all.StringVar((*string)(&p.theme), "theme", p.keptTheme(), p.word(lang.Text{"giao diện", "colours of the screen"}))
	choices(c, "theme", themes())
	all.BoolVar(&p.noMotion, "no-motion", false, p.word(lang.Text{"không chuyển động", "nothing moves on the screen"}))

	c.SetHelpCommand(p.help(c))
	c.AddCommand(
		p.archive(),
		p.backup(),
		p.checkScreen(),
		p.completion(),
		p.count(),
		p.demo(),
		p.export(),
		p.list(),
		p.man(),
		p.new(),
		p.restore(),
		p.room(),
		p.summary(),
		p.template(),
		p.verify(),
	)
	return c
}
