package command

import (
	"github.com/spf13/cobra"

	"thuky/meeting/lang"
)

func (p *program) completion() *cobra.Command {
	var plain bool
	shells := []string{"bash", "fish", "powershell", "zsh"}
	c := &cobra.Command{
		Use: "completion SHELL",
		Short: p.word(lang.Text{
			"Để phím Tab điền nốt lệnh, hội nghị, văn bản", "Let the Tab key complete commands, meetings, papers",
		}),
		Long: p.word(lang.Text{
			"In tập lệnh để shell điền nốt lệnh, tùy chọn, hội nghị, văn bản, định dạng khi nhấn Tab.\n" +
				"SHELL là bash (cần gói bash-completion), zsh, fish hoặc powershell.",
			"Prints the script with which a shell completes commands, flags, meetings, papers and formats when Tab is pressed.\n" +
				"SHELL is bash (with its package bash-completion), zsh, fish or powershell.",
		}),
		Example: "source <(thuky completion bash)\n" +
			"thuky completion zsh > \"${fpath[1]}/_thuky\"\n" +
			"thuky completion fish > ~/.config/fish/completions/thuky.fish\n" +
			"thuky completion powershell | Out-String | Invoke-Expression",
		Args:      arguments(0, 1),
		ValidArgs: shells,
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) == 0 {
				return c.Help()
			}
			root := c.Root()
			switch shell := args[0]; {
			case shell == "bash":
				return root.GenBashCompletionV2(p.out, !plain)
			case shell == "fish":
				return root.GenFishCompletion(p.out, !plain)
			case shell == "powershell" && plain:
				return root.GenPowerShellCompletion(p.out)
			case shell == "powershell":
				return root.GenPowerShellCompletionWithDesc(p.out)
			case shell == "zsh" && plain:
				return root.GenZshCompletionNoDesc(p.out)
			case shell == "zsh":
				return root.GenZshCompletion(p.out)
			}
			return unknownValue("completion", args[0], shells)
		},
	}
	c.Flags().BoolVar(&plain, "no-descriptions", false,
		p.word(lang.Text{"không kèm giải thích", "without what each of them is"}))
	return c
}
