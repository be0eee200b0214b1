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
			"Write templates for members, meeting types, rules and wording",
		}),
		Long: p.translate(lang.Text{
			"Danh sách điền vào rồi đọc bằng “thuky new --from”. Muốn có loại họp của riêng mình thì chép một loại trong agenda.toml rồi sửa.\n" +
				"agenda.toml, rules.toml, phrases.toml sửa xong thì chép vào\n" +
				"thư mục của cơ sở dữ liệu (ghi trong phần trợ giúp, F1). Tệp đã có thì không ghi đè.",
			"Fill in the member list and import it with “thuky new --from”. To add a meeting type, copy one in agenda.toml.\n" +
				"To use your edited agenda.toml, rules.toml or phrases.toml, put it in the same folder\n" +
				"as the database, whose path F1 shows. This command never overwrites a file.",
		}),
		Example: p.translate(lang.Text{"thuky template mau", "thuky template templates"}),
		Args:    argsBetween(1, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			paths, err := templates.Write(args[0], p.dataLang())
			for _, path := range paths {
				p.out.printLine(path)
			}
			return err
		},
	}
}
