package command

import (
	"errors"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/export"
	"thuky/data/templates"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

func (p *program) export() *cobra.Command {
	var out string
	var papers, formats []string
	c := &cobra.Command{
		Use:   p.word(lang.Text{"export [HỘI-NGHỊ]", "export [MEETING]"}),
		Short: p.word(lang.Text{"Ghi biên bản và các văn bản", "Write the minutes and the other papers"}),
		Long: p.word(lang.Text{
			"Ghi các văn bản của một hội nghị, bằng ngôn ngữ của hội nghị ấy, vào một thư mục mang tên hội nghị ấy, và in tên các tệp đã ghi.",
			"Writes the papers of a meeting, in its own language, into a folder named after it, and prints the names of the files.",
		}),
		Example: p.word(lang.Text{
			"thuky export\nthuky export 2020 --out bien-ban --paper minutes --format docx",
			"thuky export\nthuky export 2020 --out papers --paper minutes --format docx",
		}),
		Args: arguments(0, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			return p.read(args, func(from data.Source, id string) error {
				m, err := data.Fold(from, id)
				if err != nil {
					return err
				}
				logo, err := templates.OwnLogo(filepath.Dir(from.Path()))
				if err != nil {
					fmt.Fprintln(p.errOut, p.sentence(err))
				}
				office := export.Office{Logo: logo, FontDirs: export.SystemFontDirs()}
				return p.exportMeeting(office, m, out, papers, formats)
			})
		},
	}
	p.takesMeeting(c)
	c.Flags().StringVar(&out, "out", ".",
		p.word(lang.Text{"thư mục để ghi vào, lập mới nếu chưa có", "folder to write into, made where there is none"}))
	c.Flags().StringSliceVar(&papers, "paper", nil, p.word(lang.Text{
		"văn bản, không ghi là các loại đứng trước draft; tất cả", "papers, without it those before draft; all of them",
	}))
	choices(c, "paper", export.Papers())
	c.Flags().StringSliceVar(&formats, "format", nil,
		p.word(lang.Text{"định dạng, không ghi là tất cả", "formats, without it all of them"}))
	choices(c, "format", export.Formats())
	return c
}

// exportMeeting writes papers, says how far it is, and which there was nothing to say in.
func (p *program) exportMeeting(office export.Office, m *meeting.Meeting, out string, papers, formats []string) error {
	progress := showProgress(p.errOut)
	paths, lacking, err := office.Meeting(m, out, papers, formats, func(paper string, done, all int) {
		name, left := p.word(text.DocumentNames[paper]), all-done-1
		if left == 0 {
			progress.say(p.word(text.ExportingLast, name))
		} else {
			progress.say(p.word(text.ExportingDocument, name, left))
		}
	})
	progress.end()
	for _, path := range paths {
		p.out.line(path)
	}
	if warning, ok := errors.AsType[*export.GlyphError](err); ok {
		fmt.Fprintln(p.errOut, p.word(warning.Sentence()))
		err = nil
	}
	over := m.Phase() == meeting.Ended
	switch {
	case err != nil:
		return err
	case len(paths) == 0:
		return &text.EmptyExportError{Documents: papers, Empty: lacking, MeetingClosed: over}
	case len(lacking) > 0: // said on the side
		_, err = fmt.Fprintln(p.errOut, p.word(text.ExportLacking, text.EmptyDocumentReasons(p.lang, lacking, over)))
	}
	return err
}
