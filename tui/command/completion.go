package command

import (
	"strings"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/store"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// completionCommand returns the command that prints a shell completion script.
func (p *program) completionCommand() *cobra.Command {
	var noDescriptions bool
	shells := []string{"bash", "fish", "powershell", "zsh"}
	c := &cobra.Command{
		Use:   "completion SHELL",
		Short: p.translate(lang.Text{"Tạo tập lệnh gợi ý bằng phím Tab", "Generate shell completions"}),
		Long: p.translate(lang.Text{
			"In tập lệnh giúp phím Tab gợi ý lệnh, tùy chọn, hội nghị, văn bản và định dạng.\n" +
				"SHELL là bash (cần gói bash-completion), zsh, fish hoặc powershell.",
			"Prints a script that lets Tab complete commands, flags, meetings, documents and formats.\n" +
				"SHELL is bash (which needs the bash-completion package), zsh, fish or powershell.",
		}),
		Example: "source <(thuky completion bash)\n" +
			"thuky completion zsh > \"${fpath[1]}/_thuky\"\n" +
			"thuky completion fish > ~/.config/fish/completions/thuky.fish\n" +
			"thuky completion powershell | Out-String | Invoke-Expression",
		Args:      argsBetween(0, 1),
		ValidArgs: shells,
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) == 0 {
				return c.Help()
			}

			root := c.Root()
			switch shell := args[0]; {
			case shell == "bash":
				return root.GenBashCompletionV2(p.out, !noDescriptions)
			case shell == "fish":
				return root.GenFishCompletion(p.out, !noDescriptions)
			case shell == "powershell" && noDescriptions:
				return root.GenPowerShellCompletion(p.out)
			case shell == "powershell":
				return root.GenPowerShellCompletionWithDesc(p.out)
			case shell == "zsh" && noDescriptions:
				return root.GenZshCompletionNoDesc(p.out)
			case shell == "zsh":
				return root.GenZshCompletion(p.out)
			}
			return unknownValueError("completion", args[0], shells)
		},
	}

	c.Flags().BoolVar(&noDescriptions, "no-descriptions", false,
		p.translate(lang.Text{"không kèm phần mô tả", "omit descriptions"}))
	return c
}

// addMeetingArgHelp is [program.describeMeetingArg] for a command that works on one meeting.
func (p *program) addMeetingArgHelp(c *cobra.Command) {
	p.describeMeetingArg(c, lang.Text{
		"Nếu chỉ có một hội nghị thì không cần ghi.", "You can omit it if there is only one meeting.",
	})
}

// describeMeetingArg explains the MEETING argument in the help of c, ending with the sentence
// ifOmitted, and sets up its completion. The shell may also offer files, which some commands
// accept in place of a meeting.
func (p *program) describeMeetingArg(c *cobra.Command, ifOmitted lang.Text) {
	c.Long += "\n" + p.translate(lang.Text{
		"HỘI-NGHỊ là phần đầu của mã, năm hoặc một từ trong tên hội nghị.",
		"MEETING is the start of an ID, a year, or a word from the title.",
	}) + " " + p.translate(ifOmitted)
	c.ValidArgsFunction = func(c *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		completions, _ := completeFrom(p.meetingCompletions)(c, args, typed)
		return completions, cobra.ShellCompDirectiveDefault
	}
}

// meetingCompletions returns the ID and title of each meeting, separated by a
// tab. It ignores database errors, which completion has no place to show.
func (p *program) meetingCompletions() (completions []string) {
	_ = p.withReadOnlyDatabase(func(source store.Source) error {
		summaries, err := data.List(source)
		for _, s := range summaries {
			completions = append(completions, s.ID+"\t"+name.Normalize(s.Title))
		}
		return err
	})
	return completions
}

// completeFrom returns a shell completion function that calls the given
// function to get its suggestions. In a comma-separated list, it completes the
// last element.
func completeFrom(values func() []string) cobra.CompletionFunc {
	return func(_ *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		prefix := typed[:strings.LastIndex(typed, ",")+1]
		var completions []string
		for _, value := range values() {
			completions = append(completions, prefix+value)
		}
		return completions, cobra.ShellCompDirectiveNoFileComp
	}
}
