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
// cobra refuses by default, and keeps commands in the order of addCommands.
func init() {
	cobra.MousetrapHelpText = ""
	cobra.EnableCommandSorting = false
}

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
			"Điều hành hội nghị, kiểm phiếu và lập biên bản", "Run a meeting, count its votes and write its minutes",
		}),
		Long: p.translate(lang.Text{
			"Nếu không kèm lệnh, thuky mở hội nghị đang diễn ra hoặc màn hình đầu.\n" +
				"Văn bản dùng ngôn ngữ của hội nghị. " +
				"Dữ liệu chuyển sang tệp hoặc phần mềm khác dùng tiếng Việt, " +
				"trừ khi có --lang en hoặc THUKY_LANG=en.\n" +
				"Mã kết thúc: 0 thành công; 1 thất bại; 2 sai cách dùng hoặc dữ liệu vào; " +
				"3 kiểm tra không đạt hoặc có dữ liệu bị bỏ qua; 4 cơ sở dữ liệu đang được mở; " +
				"5 tệp khôi phục không đầy đủ.",
			"Without a command, thuky opens the meeting in progress, or the start screen.\n" +
				"Documents use their meeting's language. " +
				"To get English when you send output to a file or a script, add --lang en or set THUKY_LANG=en.\n" +
				"Exit status: 0 success; 1 failure; 2 invalid usage or input; 3 a check failed, " +
				"or an import skipped data; 4 the database is in use; 5 a recovered file is incomplete.",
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
					"Thuky đang mở. Hãy chọn “Mở tệp” ở cửa sổ đó, " +
						"hoặc đóng thuky rồi mở lại tệp này.",
					"Thuky is already open. Choose “Open a file” " +
						"in that window, or close it and open this file again.",
				})
			case inUse && startedByDoubleClick():
				return p.runRoomView(c, nil)
			}
			return err
		},
		PersistentPreRunE:          p.checkFlags,
		PersistentPostRunE:         func(*cobra.Command, []string) error { return p.out.err },
		SuggestionsMinimumDistance: 2,
		Version:                    p.versionString(),
		SilenceErrors:              true, // run prints them
		SilenceUsage:               true,
	}

	c.SetFlagErrorFunc(translateFlagError)
	c.SetVersionTemplate("{{.Name}} {{.Version}}\n")
	c.Flags().BoolP("version", "v", false, p.translate(lang.Text{"xem phiên bản", "print the version"}))
	c.Flags().BoolVar(&showLicenses, "licenses", false,
		p.translate(lang.Text{"xem giấy phép của các thư viện", "print the licences of the libraries"}))
	p.addGlobalFlags(c)
	p.addCommands(c)
	c.SetHelpFunc(p.printHelp)
	return c
}

// addGlobalFlags adds the flags that every command accepts to the root command.
func (p *program) addGlobalFlags(root *cobra.Command) {
	global := root.PersistentFlags()
	global.BoolP("help", "h", false, p.translate(lang.Text{"xem hướng dẫn", "show help"}))

	database := p.translate(lang.Text{"tệp cơ sở dữ liệu", "database file"})
	for _, place := range data.Places {
		database += ", " + p.translate(place.Usage)
	}
	global.StringVar(&p.db, "db", "", database)
	p.setFlagPlaceholder(root, "db", fileValue)
	p.describeFlagDefault(root, "db", lang.Text{"thuky.db trong thư mục dữ liệu", "thuky.db in your data folder"})

	// chooseLanguage reads the value directly from the arguments.
	global.String("lang", "", p.translate(lang.Text{"ngôn ngữ", "language"}))
	p.setFlagPlaceholder(root, "lang", lang.Text{"MÃ", "CODE"})
	p.describeFlagDefault(root, "lang", lang.Text{
		"theo THUKY_LANG, lần chọn trước hoặc hệ thống", "THUKY_LANG, your last choice, or the system's",
	})
	setFlagChoices(root, "lang", lang.Codes())

	global.StringVar((*string)(&p.theme), "theme", p.savedTheme(), p.translate(lang.Text{"giao diện", "colour theme"}))
	p.setFlagPlaceholder(root, "theme", nameValue)
	setFlagChoices(root, "theme", themeNames())

	global.BoolVar(&p.noMotion, "no-motion", false,
		p.translate(lang.Text{"tắt hiệu ứng chuyển động", "disable animations"}))
}

// addCommands adds every subcommand to root, in groups by purpose.
func (p *program) addCommands(root *cobra.Command) {
	addGroup := func(title lang.Text, commands ...*cobra.Command) {
		group := &cobra.Group{ID: title[lang.English], Title: p.translate(title)}
		root.AddGroup(group)
		for _, c := range commands {
			c.GroupID = group.ID
			root.AddCommand(c)
		}
	}
	help := p.helpCommand(root)
	root.SetHelpCommand(help)
	addGroup(lang.Text{"CHUẨN BỊ VÀ ĐIỀU HÀNH", "MEETINGS"},
		p.demoCommand(), p.newMeetingCommand(), p.listCommand(), p.attachCommand(), p.templateCommand(),
		p.roomViewCommand(), p.checkScreenCommand())
	addGroup(lang.Text{"VĂN BẢN VÀ KẾT QUẢ", "DOCUMENTS AND RESULTS"},
		p.exportCommand(), p.summaryCommand(), p.countCommand())
	addGroup(lang.Text{"SAO LƯU VÀ LƯU TRỮ", "BACKUPS AND ARCHIVES"},
		p.backupCommand(), p.archiveCommand(), p.restoreCommand(), p.verifyCommand())
	addGroup(lang.Text{"LỆNH KHÁC", "OTHER COMMANDS"},
		p.completionCommand(), p.manCommand(), p.versionCommand(), help)
}
