package command

import (
	"cmp"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/archive"
	"thuky/meeting/lang"
)

func (p *program) archive() *cobra.Command {
	var out string
	c := &cobra.Command{
		Use:   p.word(lang.Text{"archive [HỘI-NGHỊ]", "archive [MEETING]"}),
		Short: p.word(lang.Text{"Ghi một hội nghị thành tệp lưu trữ", "Write a meeting's record to an archive"}),
		Long: p.word(lang.Text{
			"Ghi cả hồ sơ của một hội nghị thành một tệp mang đi được. Chỉ ghi đè lên bản cũ của chính hồ sơ ấy.",
			"Writes the whole record of a meeting to one file, to carry. Only an older copy of the same record is replaced.",
		}),
		Example: p.word(lang.Text{
			"thuky archive\nthuky archive 2020 --out luu-tru.jsonl",
			"thuky archive\nthuky archive 2020 --out archive.jsonl",
		}),
		Args: arguments(0, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			return p.read(args, func(from data.Source, id string) error {
				events, err := from.Events(id)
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
				p.out.line(path)
				return nil
			})
		},
	}
	p.takesMeeting(c)
	c.Flags().StringVar(&out, "out", "", p.word(lang.Text{
		"tệp, không ghi là mã hội nghị và .jsonl; - là đầu ra chuẩn",
		"file, without it the meeting's id and .jsonl; - is standard output",
	}))
	return c
}
