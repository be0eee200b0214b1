package command

import (
	"errors"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"thuky/meeting/lang"
)

// errUse is the kind of every error about how the command line was given.
var errUse = errors.New("wrong use")

// wrong says how the command line was given wrongly, with the advice that is the same for all.
func wrong(text lang.Text, args ...any) error {
	return lang.Errorf(errUse, lang.Text{"%s: xem “thuky --help”.", "%s: see “thuky --help”."}, text.With(args...))
}

// noTerminal says that the screen has nowhere to be drawn.
func noTerminal() error {
	return wrong(lang.Text{
		"“thuky” cần một cửa sổ dòng lệnh có bàn phím và màn hình, hãy chạy trong cửa sổ ấy hoặc gọi một lệnh con",
		"“thuky” needs a terminal with a keyboard and a screen, run it in one or give a command",
	})
}

// unknownValue says that a flag, or a variable of the environment, has a value that it does not take.
func unknownValue(name, value string, known []string) error {
	return wrong(lang.Text{"%s không có giá trị “%s”, hãy chọn %s", "%s has no value “%s”, choose %s"}, name, value,
		strings.Join(known, ", "))
}

// arguments checks that a command is given so many arguments.
func arguments(least, most int) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		switch {
		case len(args) < least:
			return wrong(lang.Text{
				"Lệnh còn thiếu tham số, hãy viết “%s”", "The command lacks an argument, write “%s”",
			},
				line(c))
		case len(args) > most && !c.HasParent():
			return unknownCommand(c, args[most])
		case len(args) > most:
			return wrong(lang.Text{
				"Lệnh thừa tham số “%s”, hãy viết “%s”", "The command takes no argument “%s”, write “%s”",
			},
				args[most], line(c))
		}
		return nil
	}
}

// line is how a command is written in full.
func line(c *cobra.Command) string { return c.Parent().CommandPath() + " " + c.Use }

func unknownCommand(root *cobra.Command, name string) error {
	if like := root.SuggestionsFor(name); len(like) > 0 {
		return wrong(lang.Text{
			"Không có lệnh “%s”, có phải là “%s” không", "There is no command “%s”, do you mean “%s”",
		},
			name, like[0])
	}
	return wrong(lang.Text{"Không có lệnh “%s”", "There is no command “%s”"}, name)
}

// wrongFlag puts what is wrong with a flag in words.
func wrongFlag(c *cobra.Command, err error) error {
	var value *pflag.InvalidValueError
	var alone *pflag.ValueRequiredError
	var unknown *pflag.NotExistError
	switch {
	case errors.As(err, &value):
		return wrong(lang.Text{"Có tùy chọn không nhận giá trị “%s”", "A flag does not take the value “%s”"},
			value.GetValue())
	case errors.As(err, &alone):
		return wrong(lang.Text{"Sau --%s còn thiếu giá trị", "A value is missing after --%s"}, alone.GetFlag().Name)
	case errors.As(err, &unknown):
		dashes := "--"
		if unknown.GetSpecifiedShortnames() != "" {
			dashes = "-"
		}
		return wrong(lang.Text{"“%s” không có tùy chọn %s", "“%s” has no flag %s"}, c.CommandPath(),
			dashes+unknown.GetSpecifiedName())
	}
	return wrong(lang.Text{"Có tùy chọn viết sai", "A flag is misspelt"})
}
