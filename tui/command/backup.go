package command

import (
	"github.com/spf13/cobra"

	"thuky/data/store"
	"thuky/meeting/lang"
)

// backupCommand returns the command that copies the whole database to a file.
func (p *program) backupCommand() *cobra.Command {
	return &cobra.Command{
		Use: p.translate(lang.Text{"backup TỆP", "backup FILE"}),
		Short: p.translate(lang.Text{
			"Sao lưu cơ sở dữ liệu, kể cả khi đang họp", "Back up the database, even during a meeting",
		}),
		Long: p.translate(lang.Text{
			"Ghi toàn bộ cơ sở dữ liệu vào một tệp, và chép các tệp đính kèm vào thư mục attachments bên cạnh. " +
				"Chỉ ghi đè khi tệp đã có là bản sao lưu cũ của chính cơ sở dữ liệu đó.",
			"Writes the whole database to one file, and its attachments to a folder beside it. " +
				"An existing file is replaced only if it is an older backup of it.",
		}),
		Example: p.translate(lang.Text{"thuky backup sao-luu.db", "thuky backup backup.db"}),
		Args:    argsBetween(1, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			return p.withReadOnlyDatabase(func(source store.Source) error {
				if err := store.BackupFile(source, args[0]); err != nil {
					return err
				}
				p.out.printLine(args[0])

				ids, _ := source.IDs() // a damaged database needs its backup most
				return p.copyAttachments(source, args[0], ids...)
			})
		},
	}
}
