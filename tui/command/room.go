package command

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/fault"
	"thuky/data/live"
	"thuky/data/place"
	"thuky/meeting/lang"
	"thuky/tui/command/extras"
	"thuky/tui/internal/roomview"
)

func (p *program) room() *cobra.Command {
	c := &cobra.Command{
		Use: p.word(lang.Text{"room [HỘI-NGHỊ]", "room [MEETING]"}),
		Short: p.word(lang.Text{
			"Cửa sổ cho phòng họp, theo chương trình đang chạy", "The hall's window, which follows the running program",
		}),
		Long: p.word(lang.Text{
			"Chạy trong một cửa sổ dòng lệnh thứ hai, kéo sang máy chiếu: hiện những gì phòng họp cần thấy của hội nghị đang mở,\n" +
				"và chờ khi chương trình chưa chạy. Ctrl+Q đóng cửa sổ, phím khác vẽ lại cả cửa sổ.",
			"Run it in a second terminal and drag that onto the projector: it shows what the hall needs to see of the meeting\n" +
				"that is open, and waits while the program does not run. Ctrl+Q closes it, any other key paints it anew.",
		}),
		Example: "thuky room\nthuky --db 2020.db room",
		Args:    arguments(0, 1),
		RunE:    p.follow,
	}
	p.takesMeeting(c)
	return c
}

// follow shows the hall's window, which waits while no program runs.
func (p *program) follow(c *cobra.Command, args []string) error {
	if !onTerminal() {
		return noTerminal()
	}
	path, err := p.path()
	if err == nil {
		path, err = data.LocalPath(path)
	}
	if err != nil {
		return err
	}
	if err := live.Dial(path); errors.Is(err, fault.ErrNoSockets) { // it would wait for ever
		return err
	}
	paths, waits := []string{path}, filepath.Base(path)
	if p.db == "" { // the demo has a database of its own
		waits = ""
		if scratch, err := place.ScratchPath(); err == nil {
			paths = append(paths, scratch)
		}
	}
	id, err := p.among(paths, args)
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(c.Context())
	defer stop()
	return p.fault(path, roomview.RunWindow(extras.Feed(ctx, live.NewWatch(id, paths...)), roomview.WindowOptions{
		Lang: p.lang, KeepLang: c.Flags().Changed("lang"), Theme: p.theme, AwaitedFile: waits,
	}))
}

// among finds the meeting that the arguments name, if they do, in the first of the databases that has it. The error is the
// first one's.
func (p *program) among(paths, args []string) (id string, err error) {
	if len(args) == 0 {
		return "", nil
	}
	for _, path := range paths {
		at := *p
		at.db = path
		wrong := at.read(args, func(_ data.Source, found string) error { id = found; return nil })
		if id != "" {
			return id, nil
		}
		err = cmp.Or(err, wrong)
	}
	return "", err
}
