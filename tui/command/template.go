package command

import (
	"github.com/spf13/cobra"

	"thuky/data/templates"
	"thuky/meeting/lang"
)

// templateCommand returns the command that writes the sample member list and
// the configuration files to a folder.
func (p *program) templateCommand() *cobra.Command {
	return &cobra.Command{
		Use: p.translate(lang.Text{"template THƯ-MỤC", "template DIR"}),
		Short: p.translate(lang.Text{
			"Ghi các tệp mẫu: danh sách thành viên, các loại hội nghị, thể lệ, câu chữ",
			"Write the templates: list of members, kinds of meeting, rules, wording",
		}),
		Long: p.translate(lang.Text{
			"Danh sách điền vào rồi đọc bằng “thuky new --from”. Muốn có loại họp của riêng mình thì chép một loại trong agenda.toml rồi sửa.\n" +
				"agenda.toml, rules.toml, phrases.toml sửa xong thì chép vào\n" +
				"thư mục của cơ sở dữ liệu (ghi trong phần trợ giúp, F1). Tệp đã có thì không ghi đè.",
			"The list of members is filled in and read by “thuky new --from”. For a kind of meeting of your own copy one in agenda.toml and\n" +
				"change it. agenda.toml, rules.toml and phrases.toml are edited and put into\n" +
				"the folder of the database (the help screen, F1, tells it). Nothing that is there is overwritten.",
		}),
		Example: p.translate(lang.Text{"thuky template mau", "thuky template templates"}),
		Args:    argsBetween(1, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			paths, err := templates.Write(args[0], p.lang)
			for _, path := range paths {
				p.out.printLine(path)
			}
			return err
		},
	}
}
