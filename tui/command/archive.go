package command

import (
	"cmp"

	"github.com/spf13/cobra"

	"thuky/data/archive"
	"thuky/data/store"
	"thuky/meeting/lang"
)

// archiveCommand returns the command that writes a meeting record to an archive
// file.
func (p *program) archiveCommand() *cobra.Command {
	var out string
	c := &cobra.Command{
		Use:   p.translate(lang.Text{"archive [HỘI-NGHỊ]", "archive [MEETING]"}),
		Short: p.translate(lang.Text{"Lưu một hội nghị thành tệp lưu trữ", "Save a meeting as an archive"}),
		Long: p.translate(lang.Text{
			"Ghi toàn bộ hồ sơ của hội nghị vào một tệp, và chép các tệp đính kèm vào thư mục attachments bên cạnh. " +
				"Chỉ ghi đè khi tệp đã có là bản cũ của chính hồ sơ đó.",
			"Writes the meeting's record to one file, and its attachments to a folder beside it. " +
				"An existing file is replaced only if it is an older copy of that record.",
		}),
		Example: p.translate(lang.Text{
			"thuky archive\nthuky archive 2020 --out luu-tru.jsonl",
			"thuky archive\nthuky archive 2020 --out archive.jsonl",
		}),
		Args: argsBetween(0, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			return p.withMeeting(args, func(source store.Source, id string) error {
				events, err := source.Events(id)
				if err != nil {
					return err
				}

				if out == "-" {
					return archive.Archive{ID: id, Events: events}.Write(p.out)
				}
				path := cmp.Or(out, id+".jsonl")
				if err := archive.WriteFile(path, id, events); err != nil {
					return err
				}
				p.out.printLine(path)
				return p.copyAttachments(source, path, id)
			})
		},
	}

	p.addMeetingArgHelp(c)
	c.Flags().StringVar(&out, "out", "", p.translate(lang.Text{
		"tệp cần ghi, hoặc - để ghi ra đầu ra chuẩn", "output file, or - for standard output",
	}))
	p.setFlagPlaceholder(c, "out", fileValue)
	p.describeFlagDefault(c, "out", lang.Text{"mã hội nghị và đuôi .jsonl", "the meeting's ID plus .jsonl"})
	return c
}
