package command

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/text"
)

// restoreCommand returns the command that imports an archive into the database.
func (p *program) restoreCommand() *cobra.Command {
	return &cobra.Command{
		Use: p.translate(lang.Text{"restore TỆP", "restore FILE"}),
		Short: p.translate(lang.Text{
			"Đưa hội nghị từ tệp lưu trữ vào cơ sở dữ liệu", "Import a meeting from an archive",
		}),
		Long: p.translate(lang.Text{
			"Kiểm tra tệp lưu trữ hoặc tệp .thuky rồi đưa vào cơ sở dữ liệu. " +
				"Nếu hội nghị đã có, lệnh chỉ thêm các bản ghi còn thiếu.\n" +
				"Mã kết thúc là 2 và không ghi gì nếu tệp bị hỏng, " +
				"hoặc cơ sở dữ liệu đã có hồ sơ khác hay dài hơn.\n" +
				"Nếu tệp khôi phục không đầy đủ, lệnh đưa vào đến chỗ thiếu đầu tiên và mã kết thúc là 5.",
			"Verifies an archive or a .thuky file and imports it. " +
				"If the meeting already exists, the missing events are appended.\n" +
				"Exits with status 2, changing nothing, if the file is damaged or the database has " +
				"a different or longer record.\n" +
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

			if imported, err := data.RestoreBook(path, args[0]); imported != nil || err != nil {
				p.printImportedBook(path, imported)
				if errors.Is(err, fault.ErrDoubted) {
					_, err = fmt.Fprintln(p.errOut, text.ExplainAll(p.lang, err))
				}
				if len(imported) > 0 {
					ids := slice.Map(imported, func(c meeting.ImportedCopy) string { return c.ID })
					err = cmp.Or(err, p.receiveAttachments(args[0], ids...))
				}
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
			if err == nil || archive.Partial(err) || errors.Is(err, fault.ErrOlderCopy) {
				err = cmp.Or(err, p.receiveAttachments(args[0], id))
			}
			return err
		},
	}
}

// printImportedBook prints a line for each meeting of a book that is now in the database at
// path. It describes them on standard error.
func (p *program) printImportedBook(path string, imported []meeting.ImportedCopy) {
	for _, c := range imported {
		p.out.printLine(path, c.ID)
	}
	for _, line := range text.DescribeImportedBook(imported) {
		fmt.Fprintln(p.errOut, p.translate(line))
	}
}
