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
		Use: p.translate(lang.Text{"template THƯ-MỤC", "template FOLDER"}),
		Short: p.translate(lang.Text{
			"Tạo tệp mẫu: thành viên, loại hội nghị, thể lệ, câu chữ",
			"Create templates for members, meeting types, rules and wording",
		}),
		Long: p.translate(lang.Text{
			"Điền danh sách thành viên rồi lấy vào bằng “thuky new --from”. " +
				"Để thêm loại hội nghị, hãy chép một loại trong agenda.toml rồi sửa.\n" +
				"Để dùng agenda.toml, rules.toml hoặc phrases.toml đã sửa, " +
				"hãy chép tệp vào thư mục chứa cơ sở dữ liệu (nhấn F1 để xem đường dẫn). " +
				"Lệnh này không ghi đè tệp đã có.",
			"Fill in the member list and import it with “thuky new --from”. " +
				"To add a meeting type, copy one in agenda.toml.\n" +
				"To use your edited agenda.toml, rules.toml or phrases.toml, " +
				"put it in the same folder as the database, whose path F1 shows. " +
				"This command never overwrites a file.",
		}),
		Example: p.translate(lang.Text{"thuky template mau", "thuky template templates"}),
		Args:    argsBetween(1, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			if err := checkFolderName(args[0]); err != nil {
				return err
			}

			paths, err := templates.Write(args[0], p.dataLang())
			for _, path := range paths {
				p.out.printLine(path)
			}
			return err
		},
	}
}
