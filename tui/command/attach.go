package command

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
	"thuky/tui"
	"thuky/tui/internal/text"
)

// attachCommand returns the command that attaches a file, or the files in a folder.
func (p *program) attachCommand() *cobra.Command {
	var to, title string
	c := &cobra.Command{
		Use:   p.translate(lang.Text{"attach TỆP [HỘI-NGHỊ]", "attach FILE [MEETING]"}),
		Short: p.translate(lang.Text{"Đính kèm một tệp vào hội nghị", "Attach a file to a meeting"}),
		Long: p.translate(lang.Text{
			"Chép một tệp, hoặc các tệp trong một thư mục, vào hội nghị rồi in mã băm và tên của từng tệp. " +
				"Nếu tệp đính kèm bị mất, hãy đính kèm lại đúng tệp đó mà không cần --to.\n" +
				"Mã kết thúc là 2 và không ghi gì nếu có tệp bị từ chối.",
			"Copies a file, or the files in a folder, into a meeting, and prints the hash and title of each. " +
				"To restore a missing attachment, attach the same file again without --to.\n" +
				"Exits with status 2, recording nothing, if a file is refused.",
		}),
		Example: p.translate(lang.Text{
			"thuky attach bao-cao.pdf --to 3\nthuky attach to-trinh-da-ky.pdf 2020 --to to-trinh",
			"thuky attach accounts.pdf --to 3\nthuky attach scan.pdf 2020 --to minutes",
		}),
		Args: argsBetween(1, 2),
		RunE: func(_ *cobra.Command, args []string) error {
			if err := p.withReadOnlyDatabase(requireMeeting(args[1:])); err != nil { // so that no database is created
				return err
			}
			return p.withUserDatabase(func(keeper data.Keeper) (tui.ExitAction, error) {
				return tui.Quit, p.attach(data.Backend{Keeper: keeper}, args, to, title)
			})
		},
	}

	p.addMeetingArgHelp(c)
	c.ValidArgsFunction = nil // the first argument is a file
	c.Flags().StringVar(&to, "to", "", p.translate(lang.Text{
		"số hoặc tên mục, tên đơn vị, người được đề cử, hoặc văn bản đã ký",
		"an item's number or name, a member, a candidate or a signed document",
	}))
	p.setFlagPlaceholder(c, "to", lang.Text{"TÊN", "NAME"})
	c.Flags().StringVar(&title, "title", "", p.translate(lang.Text{"tên của tệp đính kèm", "title of the attachment"}))
	p.setFlagPlaceholder(c, "title", lang.Text{"TÊN", "TEXT"})
	p.describeFlagDefault(c, "title", lang.Text{"tên tệp", "the file's name"})
	return c
}

// attach stores the file or folder args[0], and records it in the meeting that args[1] may name.
func (p *program) attach(backend data.Backend, args []string, to, title string) error {
	id, err := data.Find(backend.Source(), cmp.Or(append(args[1:], "")...))
	if err != nil {
		return err
	}
	m, err := data.Fold(backend.Source(), id)
	if err != nil {
		return err
	}
	owner, err := findOwner(m, to)
	if err != nil {
		return err
	}

	paths, isFolder := backend.FilesIn(args[0])
	if !isFolder {
		paths = args[:1]
	} else if len(paths) == 0 {
		return lang.Errorf(fault.ErrNoFile, text.AttachFolderEmpty)
	}

	var bodies []meeting.Body
	var lines []string
	for _, file := range backend.StoreFiles(paths) {
		a, isKnown := m.AttachmentFor(file, owner, name.Normalize(title))
		switch {
		case file.Err != nil:
			return refusedFile(file.Err)
		case isKnown: // storing the file was enough
		case to == "":
			return usageError(lang.Text{
				"Hãy thêm --to để cho biết tệp thuộc về đâu.", "Add --to to say whose file this is.",
			})
		default:
			a.ID = backend.NewID()
			bodies = append(bodies, meeting.FileAttached{Attachment: a, Joined: len(bodies) > 0})
		}

		lines = append(lines, a.File.Sum+"\t"+a.Title)
		if file.LacksFonts {
			fmt.Fprintln(p.errOut, p.translate(text.AttachLacksFonts, file.Title))
		}
	}

	if err := recordNow(backend.Keeper, id, m, bodies); err != nil {
		return err
	}
	_, err = fmt.Fprintln(p.out, strings.Join(lines, "\n"))
	return err
}

// refusedFile returns err so that it gives the exit status for invalid input, unless the disk has failed.
func refusedFile(err error) error {
	if _, ofDisk := errors.AsType[*fault.Error](err); ofDisk {
		return err
	}
	sentence, _ := lang.Sentence(err)
	return &lang.Error{Kind: errRefused, Text: sentence}
}

// recordNow appends the events with the given payloads to m, the meeting id.
func recordNow(keeper data.Keeper, id string, m *meeting.Meeting, bodies []meeting.Body) error {
	now := time.Now
	if demo.Is(id) {
		now = demo.Clock(m, now)
	}
	steps, _, err := m.ValidateAll(bodies, now(), meeting.SecretarySeat)
	if err != nil || len(steps) == 0 {
		return err
	}
	steps = slices.Concat(m.Trail(), steps)
	return keeper.Import(id, slice.Map(steps, func(s meeting.Step) meeting.Event { return s.Event }))
}

// findOwner returns the one owner in m that typed names in full, apart from case and diacritics. It returns
// the zero Owner if typed is empty.
func findOwner(m *meeting.Meeting, typed string) (meeting.Owner, error) {
	if typed == "" {
		return meeting.Owner{}, nil
	}

	kind, _ := findDocumentKind(typed)
	matches := slices.DeleteFunc(paper.Owners(m), func(o paper.NamedOwner) bool {
		ownKind, _, _ := strings.Cut(o.Document, "/")
		names := []string{o.Name, o.File}
		if it := m.Item(o.Item); it != nil {
			names = append(names, it.Name, m.ItemNumberOrQuotedName(it))
		}
		isNamed := func(known string) bool { return known != "" && name.Search(known) == name.Search(typed) }
		return !slices.ContainsFunc(names, isNamed) && (kind == "" || kind != ownKind)
	})

	switch len(matches) {
	case 0:
		return meeting.Owner{}, usageError(lang.Text{
			"Không có mục, đơn vị hay văn bản nào tên là “%s”. Hãy ghi đủ tên. Bản đã ký chỉ đính kèm được sau khi bế mạc.",
			"No item, member or document is called “%s”. Give its whole name. A signed copy needs a closed meeting.",
		}, typed)
	case 1:
		return matches[0].Owner, nil
	}
	return meeting.Owner{}, usageError(lang.Text{
		"“%s” khớp với nhiều tên: %s. Hãy ghi rõ hơn, hoặc đính kèm trong chương trình.",
		"“%s” matches several names: %s. Be more exact, or attach the file in the program.",
	}, typed, strings.Join(slice.Map(matches, func(o paper.NamedOwner) string { return o.Name }), "; "))
}
