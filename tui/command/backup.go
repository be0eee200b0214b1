package command

import (
	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/meeting/lang"
)

func (p *program) backup() *cobra.Command {
	return &cobra.Command{
		Use: p.word(lang.Text{"backup TỆP", "backup FILE"}),
		Short: p.word(lang.Text{
			"Sao lưu cả cơ sở dữ liệu, kể cả khi đang họp", "Back the whole database up, during a meeting too",
		}),
		Long: p.word(lang.Text{
			"Ghi cả cơ sở dữ liệu thành một tệp. Chỉ ghi đè lên bản sao lưu cũ của chính cơ sở dữ liệu ấy.",
			"Writes the whole database to one file. Only an older backup of the same database is replaced.",
		}),
		Example: p.word(lang.Text{"thuky backup sao-luu.db", "thuky backup backup.db"}),
		Args:    arguments(1, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			return p.source(func(from data.Source) error {
				if err := data.BackupFile(from, args[0]); err != nil {
					return err
				}
				p.out.line(args[0])
				return nil
			})
		},
	}
}
