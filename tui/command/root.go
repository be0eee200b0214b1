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

// init lets the program start from a double click in Windows Explorer, which
// cobra refuses by default.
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
			"Thư ký hội nghị: điều hành, biểu quyết, biên bản", "Run a meeting, count its votes and write its minutes",
		}),
		Long: p.translate(lang.Text{
			"thuky điều hành một hội nghị từ terminal: chương trình, điểm danh, đề cử, bỏ phiếu, quyết định, biên bản.\n" +
				"Không có lệnh con: mở hội nghị đang diễn ra, hoặc danh sách hội nghị.\n" +
				"Ghi ra tệp hay cho chương trình khác (không kể hướng dẫn) thì bằng tiếng Việt, trừ khi --lang hoặc THUKY_LANG chọn khác.\n" +
				"Mã kết thúc: 0 xong; 1 hỏng; 2 dùng sai hoặc dữ liệu vào sai; 3 kiểm tra không đúng, hoặc danh sách còn dòng không lấy; " +
				"4 cơ sở dữ liệu đang được mở; 5 tệp là phần cứu được, còn thiếu.",
			"thuky runs a formal meeting from a terminal: agenda, roll call, nominations, ballots, decisions, minutes.\n" +
				"Without a command it opens the meeting in progress, or the list of meetings.\n" +
				"Documents use their meeting's language. For English in piped output, use --lang en or set THUKY_LANG=en.\n" +
				"Exit status: 0 done; 1 failed; 2 invalid usage or input; 3 a check failed, or an import skipped data; " +
				"4 the database is in use; 5 a recovered file is incomplete.",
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
				opts.ImportFiles = args
			}
			err := p.withUserDatabase(func(keeper data.Keeper) (tui.ExitAction, error) { return p.runUI(keeper, opts) })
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
	c.Flags().BoolP("version", "v", false, p.translate(lang.Text{"phiên bản", "print the version"}))
	c.Flags().BoolVar(&showLicenses, "licenses", false,
		p.translate(lang.Text{"giấy phép của các thư viện đã dùng", "print the licences of the libraries"}))
	global := c.PersistentFlags()
	global.BoolP("help", "h", false, p.translate(lang.Text{"hướng dẫn", "show help"}))
	database := p.translate(lang.Text{
		"tệp cơ sở dữ liệu; không ghi thì là tệp trong thư mục dữ liệu của người dùng",
		"database file (default: thuky.db in your data folder)",
	})
	for _, place := range data.Places {
		database += "; " + p.translate(place.Usage)
	}
	global.StringVar(&p.db, "db", "", database)
	global.String("lang", "", p.translate(lang.Text{ // chooseLanguage reads the value directly from args
		"ngôn ngữ; không ghi thì theo THUKY_LANG, lần trước, hệ thống",
		"language (default: THUKY_LANG, your last choice, or the system's)",
	}))
	setFlagChoices(c, "lang", lang.Codes())
	global.StringVar((*string)(&p.theme), "theme", p.savedTheme(),
		p.translate(lang.Text{"giao diện", "colour theme"}))
	setFlagChoices(c, "theme", themeNames())
	global.BoolVar(&p.noMotion, "no-motion", false,
		p.translate(lang.Text{"không chuyển động", "disable animations"}))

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
		p.newMeetingCommand(),
		p.restoreCommand(),
		p.roomViewCommand(),
		p.summaryCommand(),
		p.templateCommand(),
		p.verifyCommand(),
	)
	return c
}
