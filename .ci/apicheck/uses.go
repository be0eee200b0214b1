package main

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"iter"
	"regexp"
	"strings"
)

// findBreaks returns a message for each exported name of the packages in release
// that current lacks or has changed.
func findBreaks(release []*types.Package, current types.Importer) ([]string, error) {
	u := &uses{imports: map[string]string{}}
	for _, pkg := range release {
		u.addPackage(pkg)
	}
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "uses.go", u.source(), 0)
	if err != nil {
		return nil, err
	}
	var breaks []string
	config := types.Config{Importer: current, DisableUnusedImportCheck: true, Error: func(err error) {
		breaks = append(breaks, err.Error())
	}}
	_, _ = config.Check("uses", fset, []*ast.File{file}, nil) // config.Error receives every error
	return breaks, nil
}

// uses builds a Go file that compiles only while an API is unchanged.
type uses struct {
	imports map[string]string // local package names, by import path
	body    strings.Builder
}

func (u *uses) source() string {
	var b strings.Builder
	b.WriteString("package uses\n")
	for path, name := range u.imports {
		fmt.Fprintf(&b, "import %s %q\n", name, path)
	}
	return b.String() + u.body.String()
}

func (u *uses) printf(format string, args ...any) { fmt.Fprintf(&u.body, format+"\n", args...) }

var nonLetters = regexp.MustCompile(`\W`)

// qualify imports pkg and returns its local name.
func (u *uses) qualify(pkg *types.Package) string {
	u.imports[pkg.Path()] = nonLetters.ReplaceAllString(pkg.Path(), "_")
	return u.imports[pkg.Path()]
}

// generatedName matches the names that export data gives to unnamed results.
var generatedName = regexp.MustCompile(`#\w+`)

// spell returns t as source code.
func (u *uses) spell(t types.Type) string {
	return generatedName.ReplaceAllString(types.TypeString(t, u.qualify), "_")
}

// addPackage adds one function for each exported name of pkg. A line directive
// makes the errors in that function start with the name.
func (u *uses) addPackage(pkg *types.Package) {
	prefix := u.qualify(pkg) + "."
	for _, name := range pkg.Scope().Names() {
		obj := pkg.Scope().Lookup(name)
		if !obj.Exported() {
			continue
		}
		parameters, arguments := u.typeParameters(obj)
		u.printf("//line %s.%s:1\nfunc _%s() {", pkg.Path(), name, parameters)
		u.addObject(prefix+name+arguments, obj)
		u.printf("}")
	}
}

// typeParameters returns the type parameter list of obj, such as "[T any]", and
// the matching arguments, such as "[T]". Both are empty unless obj is generic.
func (u *uses) typeParameters(obj types.Object) (parameters, arguments string) {
	generic, ok := obj.Type().(interface{ TypeParams() *types.TypeParamList })
	if _, isVariable := obj.(*types.Var); !ok || isVariable || generic.TypeParams().Len() == 0 {
		return "", ""
	}
	for p := range generic.TypeParams().TypeParams() {
		parameters += p.Obj().Name() + " " + u.spell(p.Constraint()) + ","
		arguments += p.Obj().Name() + ","
	}
	return "[" + parameters + "]", "[" + arguments + "]"
}

func (u *uses) addObject(name string, obj types.Object) {
	switch obj := obj.(type) {
	case *types.Func:
		u.assign(withoutTypeParameters(obj.Signature()), name)
	case *types.Var:
		u.assign(types.NewPointer(obj.Type()), "&"+name)
	case *types.Const:
		u.addConstant(name, obj)
	case *types.TypeName:
		u.addType(name, obj.Type())
	}
}

func withoutTypeParameters(s *types.Signature) *types.Signature {
	return types.NewSignatureType(nil, nil, nil, s.Params(), s.Results(), s.Variadic())
}

// assign adds an assignment of expr to the type t. If another module cannot
// spell t, the assignment checks only that expr exists.
func (u *uses) assign(t types.Type, expr string) {
	if !isSpellable(t) {
		u.printf("_ = %s", expr)
		return
	}
	u.printf("var _ %s = %s", u.spell(t), expr)
}

func (u *uses) addConstant(name string, c *types.Const) {
	value := c.Val().ExactString()
	if c.Val().Kind() == constant.Float {
		value = "1.0 * " + value // the exact form is a fraction of integers
	}
	// The two keys collide if the value has changed.
	u.printf("_ = map[bool]int{false: 0, %s == %s: 1}", name, value)
	if basic, ok := c.Type().(*types.Basic); ok && basic.Info()&types.IsUntyped != 0 {
		// Only an untyped constant can be assigned to a new type.
		u.printf("type other %s; const _ other = %s", u.spell(types.Default(basic)), name)
		return
	}
	u.assign(types.NewPointer(c.Type()), "new("+name+")")
}

func (u *uses) addType(name string, t types.Type) {
	u.printf("var _ %s", name)
	if types.Comparable(t) {
		u.printf("var _ map[%s]bool", name)
	}
	u.addMethods("func() (_ "+name+") { return }()", t) // not addressable, so without pointer methods
	u.addMethods("new("+name+")", types.NewPointer(t))
	switch underlying := t.Underlying().(type) {
	case *types.Struct:
		for field := range underlying.Fields() {
			if field.Exported() {
				u.assign(types.NewPointer(field.Type()), "&new("+name+")."+field.Name())
			}
		}
	case *types.Interface:
		if isSpellable(underlying) { // another module's implementation must still satisfy it
			u.printf("var _ %s = (%s)(nil)", name, u.spell(underlying))
		}
	default:
		if isSpellable(underlying) { // this conversion needs identical underlying types
			u.printf("_ = (*%s)(new(%s))", u.spell(underlying), name)
		}
	}
}

func (u *uses) addMethods(receiver string, t types.Type) {
	for method := range types.NewMethodSet(t).Methods() {
		if method.Obj().Exported() {
			u.assign(method.Type(), receiver+"."+method.Obj().Name())
		}
	}
}

// isSpellable reports whether another module can write the type t.
func isSpellable(t types.Type) bool {
	switch t := t.(type) {
	case *types.Named:
		return isVisible(t.Obj()) && all(t.TypeArgs().Types(), isSpellable)
	case *types.Alias:
		return isVisible(t.Obj()) && all(t.TypeArgs().Types(), isSpellable)
	case *types.Map:
		return isSpellable(t.Key()) && isSpellable(t.Elem())
	case interface{ Elem() types.Type }: // a pointer, slice, array or channel
		return isSpellable(t.Elem())
	case *types.Signature:
		return all(t.Params().Variables(), hasSpellableType) && all(t.Results().Variables(), hasSpellableType)
	case *types.Struct:
		return all(t.Fields(), func(f *types.Var) bool { return f.Exported() && isSpellable(f.Type()) })
	case *types.Interface:
		return all(t.Methods(), func(m *types.Func) bool { return m.Exported() && isSpellable(m.Type()) })
	}
	return true
}

func hasSpellableType(v *types.Var) bool { return isSpellable(v.Type()) }

// isVisible reports whether another module can refer to the type by name.
func isVisible(name *types.TypeName) bool {
	if name.Pkg() == nil { // a predeclared type
		return true
	}
	return name.Exported() && !strings.Contains(name.Pkg().Path()+"/", "/internal/")
}

func all[T any](values iter.Seq[T], ok func(T) bool) bool {
	for v := range values {
		if !ok(v) {
			return false
		}
	}
	return true
}
