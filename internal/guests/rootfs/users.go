package rootfs

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// A User is who a container's first process runs as.
type User struct {
	UID, GID uint32
	Groups   []uint32 // supplementary ones, with GID first
	Home     string
}

// The columns of /etc/passwd and /etc/group.
const (
	nameColumn, idColumn = 0, 2

	groupColumn, homeColumn = 3, 5
	membersColumn           = 3
)

// A table is one of those files.
type table [][]string

func parseTable(content []byte) (t table) {
	for line := range strings.Lines(string(content)) {
		row := strings.SplitN(strings.TrimSpace(line)+"::::::", ":", homeColumn+2)
		if _, valid := parseID(row[idColumn]); valid {
			t = append(t, row)
		}
	}
	return t
}

func parseID(text string) (id uint32, valid bool) {
	n, err := strconv.ParseUint(text, 10, 31)
	return uint32(n), err == nil
}

// find takes a name or a number. A number needs no row.
func (t table) find(what, text string) (id uint32, row []string, err error) {
	id, isNumber := parseID(text)
	for _, row := range t {
		own, _ := parseID(row[idColumn])
		if isNumber && own == id || !isNumber && row[nameColumn] == text {
			return own, row, nil
		}
	}
	if !isNumber {
		return 0, nil, fmt.Errorf("the image has no %s %q; name one that it has, or a number", what, text)
	}
	return id, nil, nil
}

// User looks up USER[:GROUP], and further groups, in the image's own files. The empty text is root.
func (t *Tree) User(text string, further []string) (User, error) {
	users, err := t.ReadFile("/etc/passwd")
	if err != nil {
		return User{}, err
	}
	groups, err := t.ReadFile("/etc/group")
	if err != nil {
		return User{}, err
	}
	return findUser(parseTable(users), parseTable(groups), text, further)
}

func findUser(users, groups table, text string, further []string) (u User, err error) {
	name, group, _ := strings.Cut(text, ":")
	var row []string
	if u.UID, row, err = users.find("user", cmp.Or(name, "0")); err != nil {
		return u, err
	}
	u.Home = "/"
	if row != nil {
		u.GID, _ = parseID(row[groupColumn])
		u.Home = cmp.Or(row[homeColumn], "/")
	}
	names := []string{cmp.Or(group, fmt.Sprint(u.GID))}
	if group == "" && row != nil {
		names = append(names, groups.withMember(row[nameColumn])...)
	}
	for _, name := range append(names, further...) {
		id, _, err := groups.find("group", name)
		if err != nil {
			return u, err
		}
		if !slices.Contains(u.Groups, id) {
			u.Groups = append(u.Groups, id)
		}
	}
	u.GID = u.Groups[0]
	return u, nil
}

// withMember returns the numbers of the first groups that list a user.
func (t table) withMember(user string) (ids []string) {
	const most = 1024
	for _, row := range t {
		if len(ids) < most && slices.Contains(strings.Split(row[membersColumn], ","), user) {
			ids = append(ids, row[idColumn])
		}
	}
	return ids
}
