package command

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/meeting/lang"
)

// restoreCommand returns the command that imports an archive into the database.
func (p *program) restoreCommand() *cobra.Command {
	return &cobra.Command{
		Use:   p.translate(lang.Text{"restore TỆP", "restore FILE"}),
		Short: p.translate(lang.Text{"Đưa tệp lưu trữ vào cơ sở dữ liệu", "Import a meeting from an archive"}),
		Long: p.translate(lang.Text{
			"Kiểm tra tệp lưu trữ rồi đưa cả hồ sơ vào cơ sở dữ liệu; hồ sơ đã có thì chỉ thêm phần còn thiếu.\n" +
				"Không ghi gì, mã kết thúc 2: khi tệp hỏng, khi đã có bản khác, hoặc khi hồ sơ đã có dài hơn tệp.\n" +
				"Tệp là phần cứu được từ cơ sở dữ liệu hỏng: đưa vào đến chỗ thiếu đầu tiên, mã kết thúc 5.",
			"Verifies the archive and imports it. If the meeting already exists, the missing events are appended.\n" +
				"Exits with status 2, changing nothing, if the file is damaged or the database has a different or longer record.\n" +
				"If a recovered file has gaps, imports the events before the first gap and exits with status 5.",
		}),
		Example: p.translate(lang.Text{
			"thuky --db moi.db restore luu-tru.jsonl", "thuky --db new.db restore archive.jsonl",
		}),
		Args: argsBetween(1, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			path, err := p.databasePath()
			if err != nil {
				return err
			}
			id, err := data.Restore(path, args[0])
			doubted := errors.Is(err, fault.ErrDoubted)
			if err == nil || doubted || archive.Partial(err) { // a salvaged record is imported up to its first gap
				p.out.printLine(path, id)
			}
			if doubted {
				_, err = fmt.Fprintln(p.errOut, p.errorMessage(err))
			}
			return err
		},
	}
}
