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

// By default, cobra refuses to run a program that was started by a double click.
func init() { cobra.MousetrapHelpText = "" }

// checkFlags rejects invalid flag values before a command creates any file.
func (p *program) checkFlags(c *cobra.Command, args []string) error {
	for _, place := range data.Places {
		if err := place.Meant(p.db); err != nil {
			return err
		}
	}
	return checkFlagChoices(c, args)
}

// rootCommand returns the thuky command, with the global flags and all
// subcommands. Without a subcommand, it runs the user interface.
func (p *program) rootCommand() *cobra.Command {
	var showLicenses bool
	c := &cobra.Command{
		Use: "thuky",
		Short: p.translate(lang.Text{
			"Thư ký hội nghị: điều hành, biểu quyết, biên bản", "A meeting's secretary: agenda, votes, minutes",
		}),
		Long: p.translate(lang.Text{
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
			if len(args) == 1 && handover.Named(args[0]) { // the user double-clicked a handover file
				return nil
			}
			return argsBetween(0, 0)(c, args)
		},
		RunE: func(c *cobra.Command, args []string) error {
			if showLicenses {
				return licenses.Write(p.out)
			}
			if !hasTerminal() { // check before the database is created
				return noTerminalError()
			}
			var opts tui.Options
			if len(args) == 1 {
				opts.Take = args
			}
			err := p.withUserDatabase(func(keeper data.Keeper) (tui.Next, error) { return p.runUI(keeper, opts) })
			switch inUse := errors.Is(err, fault.ErrInUse); {
			case inUse && len(args) == 1:
				return lang.Errorf(err, lang.Text{
					"Thuky đang mở: ở đó, chọn “Nhận bàn giao” ở danh sách hội nghị, hoặc đóng lại rồi mở tệp này.",
					"Thuky is open: choose “Take over a meeting” in its list of meetings, or close it and open this file again.",
				})
			case inUse && startedByDoubleClick():
				return p.runRoomView(c, nil)
			}
			return err
		},
		PersistentPreRunE:          p.checkFlags,
		PersistentPostRunE:         func(*cobra.Command, []string) error { return p.out.err },
		SuggestionsMinimumDistance: 2,
	}
	c.SetFlagErrorFunc(translateFlagError)
	c.SetVersionTemplate("{{.Name}} {{.Version}}\n")
	c.Flags().BoolP("version", "v", false, p.translate(lang.Text{"phiên bản", "version"}))
	c.Flags().BoolVar(&showLicenses, "licenses", false,
		p.translate(lang.Text{"giấy phép của các thư viện đã dùng", "licenses of the libraries used"}))
	global := c.PersistentFlags()
	global.BoolP("help", "h", false, p.translate(lang.Text{"hướng dẫn", "help"}))
	database := p.translate(lang.Text{
		"tệp cơ sở dữ liệu; không ghi thì là tệp trong thư mục dữ liệu của người dùng",
		"database file; without it, the one in the user's data folder",
	})
	for _, place := range data.Places {
		database += "; " + p.translate(place.Usage)
	}
	global.StringVar(&p.db, "db", "", database)
	global.String("lang", "", p.translate(lang.Text{ // chooseLanguage reads the value directly from args
		"ngôn ngữ; không ghi thì theo THUKY_LANG, lần trước, hệ thống",
		"language; without it that of THUKY_LANG, the last choice, the system",
	}))
	setFlagChoices(c, "lang", lang.Codes())
	global.StringVar((*string)(&p.theme), "theme", p.savedTheme(),
		p.translate(lang.Text{"giao diện", "colours of the screen"}))
	setFlagChoices(c, "theme", themeNames())
	global.BoolVar(&p.noMotion, "no-motion", false,
		p.translate(lang.Text{"không chuyển động", "nothing moves on the screen"}))

	c.SetHelpCommand(p.helpCommand(c))
	c.AddCommand(
		p.archiveCommand(),
		p.backupCommand(),
		p.checkScreenCommand(),
		p.completionCommand(),
		p.countCommand(),
		p.demoCommand(),
		p.exportCommand(),
		p.listCommand(),
		p.manCommand(),
		p.newCommand(),
		p.restoreCommand(),
		p.roomCommand(),
		p.summaryCommand(),
		p.templateCommand(),
		p.verifyCommand(),
	)
	return c
}
