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
		Short: p.translate(lang.Text{"Đưa tệp lưu trữ vào cơ sở dữ liệu", "Take an archive into the database"}),
		Long: p.translate(lang.Text{
			"Kiểm tra tệp lưu trữ rồi đưa cả hồ sơ vào cơ sở dữ liệu; hồ sơ đã có thì chỉ thêm phần còn thiếu.\n" +
				"Không ghi gì, mã kết thúc 2: khi tệp hỏng, khi đã có bản khác, hoặc khi hồ sơ đã có dài hơn tệp.\n" +
				"Tệp là phần cứu được từ cơ sở dữ liệu hỏng: đưa vào đến chỗ thiếu đầu tiên, mã kết thúc 5.",
			"Verifies an archive and takes its record into the database; to a record that is there, what it lacks is added.\n" +
				"Nothing is written, exit status 2: when the file is damaged, or another or a longer record is there.\n" +
				"Of what was salvaged from a damaged database the events before the first gap are taken, exit status 5.",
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
